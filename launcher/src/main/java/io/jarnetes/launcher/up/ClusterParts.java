package io.jarnetes.launcher.up;

import io.jarnetes.apiserver.server.lab.TestOverrides;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.Controls;
import io.jarnetes.launcher.staticpods.StaticPods;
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
