package io.jarnetes.cluster.up;

import io.jarnetes.apiserver.server.lab.TestOverrides;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Controls;
import io.jarnetes.cluster.staticpods.StaticPods;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The inside of a running cluster, for the tools that break or reset it.
 *
 * @param running a live list of the programs that run, with the latest start last
 * @param staticPods null unless the cluster has static Pods
 */
public record ClusterParts(
        UpOptions options,
        CommandLines lines,
        Controls controls,
        @Nullable StaticPods staticPods,
        List<Program> running,
        TestOverrides overrides,
        ServerTime time,
        Progress progress) {}
