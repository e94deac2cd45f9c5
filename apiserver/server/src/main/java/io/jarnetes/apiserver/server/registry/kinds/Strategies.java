package io.jarnetes.apiserver.server.registry.kinds;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.definitions.SchemaCheck;
import io.jarnetes.apiserver.server.registry.networking.IngressStrategy;
import io.jarnetes.apiserver.server.registry.networking.NetworkPolicyStrategy;
import io.jarnetes.apiserver.server.registry.pods.PodRules;
import io.jarnetes.apiserver.server.registry.pods.PodStrategy;
import io.jarnetes.apiserver.server.registry.rules.CheckedStrategies;
import io.jarnetes.apiserver.server.registry.workloads.CronJobStrategy;
import io.jarnetes.apiserver.server.registry.workloads.JobStrategy;
import io.jarnetes.apiserver.server.registry.workloads.WorkloadStrategy;
import io.jarnetes.apiserver.server.registry.workloads.WorkloadStrategy.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The strategies of built-in resources; {@link Strategy#PLAIN} for those that aren't listed here.
 */
final class Strategies {

    private final Map<String, Strategy> byResource = new HashMap<>();

    /**
     * @param defaults checks the default values in schemas of custom resources
     * @param now returns the current time in the form of {@code metav1.Time}
     */
    Strategies(Strategy services, PodRules pods, SchemaCheck defaults, Supplier<String> now) {
        byResource.putAll(CheckedStrategies.all(pods));
        byResource.put("services", services);
        byResource.put("pods", new PodStrategy(pods, now));
        byResource.put("namespaces", new NamespaceStrategy());
        byResource.put("serviceaccounts", new ServiceAccountStrategy());
        byResource.put("secrets", new SecretStrategy());
        byResource.put("configmaps", new ConfigMapStrategy());
        byResource.put(
                "persistentvolumes",
                new PhaseStrategy(CheckedStrategies.volumes(), VolumePhases.born(now)));
        byResource.put(
                "persistentvolumeclaims",
                new PhaseStrategy(CheckedStrategies.claims(), PhaseStrategy::settleSources));
        byResource.put("deployments.apps", new WorkloadStrategy(Kind.DEPLOYMENT, pods));
        byResource.put("replicasets.apps", new WorkloadStrategy(Kind.REPLICA_SET, pods));
        byResource.put("statefulsets.apps", new WorkloadStrategy(Kind.STATEFUL_SET, pods));
        byResource.put("daemonsets.apps", new WorkloadStrategy(Kind.DAEMON_SET, pods));
        byResource.put("jobs.batch", new JobStrategy(pods));
        byResource.put("cronjobs.batch", new CronJobStrategy(pods));
        byResource.put("ingresses.networking.k8s.io", new IngressStrategy());
        byResource.put("networkpolicies.networking.k8s.io", new NetworkPolicyStrategy());
        byResource.put("certificatesigningrequests.certificates.k8s.io", new CertificateStrategy());
        byResource.put(
                "customresourcedefinitions.apiextensions.k8s.io",
                new DefinitionStrategy(now, defaults));
        byResource.put("apiservices.apiregistration.k8s.io", new ApiServiceStrategy(now));
    }

    Strategy of(GroupResource resource) {
        return byResource.getOrDefault(resource.toString(), Strategy.PLAIN);
    }
}
