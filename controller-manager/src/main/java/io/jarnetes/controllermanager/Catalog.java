package io.jarnetes.controllermanager;

import io.jarnetes.controllermanager.admissionpolicy.PolicyStatus;
import io.jarnetes.controllermanager.autoscaling.HorizontalAutoscaler;
import io.jarnetes.controllermanager.bootstrap.BootstrapSigner;
import io.jarnetes.controllermanager.bootstrap.TokenCleaner;
import io.jarnetes.controllermanager.certificates.CertificateControllers;
import io.jarnetes.controllermanager.certificates.PodRequestCleaner;
import io.jarnetes.controllermanager.clusterrole.ClusterRoleAggregation;
import io.jarnetes.controllermanager.daemonset.DaemonSetController;
import io.jarnetes.controllermanager.deployment.DeploymentController;
import io.jarnetes.controllermanager.disruption.DisruptionController;
import io.jarnetes.controllermanager.endpoints.EndpointSliceController;
import io.jarnetes.controllermanager.endpoints.EndpointSliceMirroring;
import io.jarnetes.controllermanager.endpoints.EndpointsController;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.garbage.GarbageCollector;
import io.jarnetes.controllermanager.job.CronJobController;
import io.jarnetes.controllermanager.job.JobController;
import io.jarnetes.controllermanager.migration.MigrationController;
import io.jarnetes.controllermanager.namespace.NamespaceController;
import io.jarnetes.controllermanager.node.NodeTtl;
import io.jarnetes.controllermanager.nodeipam.NodeIpam;
import io.jarnetes.controllermanager.nodelifecycle.NodeLifecycleController;
import io.jarnetes.controllermanager.nodelifecycle.TaintEviction;
import io.jarnetes.controllermanager.podgc.PodGarbageCollector;
import io.jarnetes.controllermanager.protection.Protection;
import io.jarnetes.controllermanager.quota.ResourceQuotaController;
import io.jarnetes.controllermanager.replicaset.ReplicaSetController;
import io.jarnetes.controllermanager.resourceclaim.ResourceClaimController;
import io.jarnetes.controllermanager.rootca.RootCaPublisher;
import io.jarnetes.controllermanager.rootca.TrustBundlePublisher;
import io.jarnetes.controllermanager.serviceaccount.ServiceAccountController;
import io.jarnetes.controllermanager.servicecidr.ServiceCidrController;
import io.jarnetes.controllermanager.statefulset.StatefulSetController;
import io.jarnetes.controllermanager.token.TokenController;
import io.jarnetes.controllermanager.ttlafterfinished.TtlAfterFinished;
import io.jarnetes.controllermanager.volume.EphemeralVolumes;
import io.jarnetes.controllermanager.volume.VolumeBinder;
import io.jarnetes.controllermanager.volume.VolumeExpander;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** All controllers of this program. */
final class Catalog {

    /**
     * One controller.
     *
     * @param name as in {@code --controllers}
     * @param alias its former name, which is accepted too
     * @param byDefault whether {@code *} includes it
     */
    record Entry(String name, String alias, boolean byDefault, Controller.Starter starter) {
        /**
         * Whether it gets to do its first work before the others start: it creates the accounts of
         * namespaces.
         */
        boolean first() {
            return name.equals("serviceaccount-controller");
        }

        /** Whether a Deployment's Pods need it, or it has something to write in a new cluster. */
        boolean early() {
            return first() || EARLY.contains(alias);
        }
    }

    /** Names of upstream's controllers that don't exist here; they can only be switched off. */
    static final Set<String> MISSING =
            Set.of(
                    "selinux-warning-controller",
                    "device-taint-eviction-controller",
                    "persistentvolume-attach-detach-controller",
                    "attachdetach",
                    "legacy-serviceaccount-token-cleaner-controller",
                    "legacy-service-account-token-cleaner");

    /** Upstream skips these even if they are named, unless it has a gate that we refuse. */
    private static final Set<String> UPSTREAM_ONLY =
            Set.of(
                    "podgroup-protection-controller",
                    "resourcepoolstatusrequest-controller",
                    "storageversion-garbage-collector-controller",
                    "storage-version-gc");

    private static final String TRUST_BUNDLE_PUBLISHER =
            "kube-apiserver-serving-clustertrustbundle-publisher-controller";

    private static final Set<String> EARLY =
            Set.of(
                    "deployment",
                    "replicaset",
                    "nodelifecycle",
                    "root-ca-cert-publisher",
                    TRUST_BUNDLE_PUBLISHER,
                    "clusterrole-aggregation",
                    "nodeipam",
                    "service-cidr-controller",
                    "ttl");

    private Catalog() {}

    static List<Entry> entries() {
        return List.of(
                entry(
                        "serviceaccount-controller",
                        "serviceaccount",
                        ServiceAccountController::start),
                entry(
                        "serviceaccount-token-controller",
                        "serviceaccount-token",
                        TokenController::start),
                entry(
                        "root-ca-certificate-publisher-controller",
                        "root-ca-cert-publisher",
                        RootCaPublisher::start),
                entry("namespace-controller", "namespace", NamespaceController::start),
                entry("deployment-controller", "deployment", DeploymentController::start),
                entry("replicaset-controller", "replicaset", ReplicaSetController::replicaSets),
                entry(
                        "replicationcontroller-controller",
                        "replicationcontroller",
                        ReplicaSetController::replicationControllers),
                entry(
                        "clusterrole-aggregation-controller",
                        "clusterrole-aggregation",
                        ClusterRoleAggregation::start),
                entry("endpointslice-controller", "endpointslice", EndpointSliceController::start),
                entry("endpoints-controller", "endpoint", EndpointsController::start),
                entry(
                        "endpointslice-mirroring-controller",
                        "endpointslicemirroring",
                        EndpointSliceMirroring::start),
                entry("node-ipam-controller", "nodeipam", NodeIpam::start),
                new Entry(
                        "bootstrap-signer-controller",
                        "bootstrapsigner",
                        false,
                        BootstrapSigner::start),
                new Entry("token-cleaner-controller", "tokencleaner", false, TokenCleaner::start),
                entry("node-lifecycle-controller", "nodelifecycle", NodeLifecycleController::start),
                entry("taint-eviction-controller", "taint-eviction", TaintEviction::start),
                entry("pod-garbage-collector-controller", "podgc", PodGarbageCollector::start),
                entry("statefulset-controller", "statefulset", StatefulSetController::start),
                entry("daemonset-controller", "daemonset", DaemonSetController::start),
                entry("job-controller", "job", JobController::start),
                entry("cronjob-controller", "cronjob", CronJobController::start),
                entry("resourcequota-controller", "resourcequota", ResourceQuotaController::start),
                entry(
                        "certificatesigningrequest-approving-controller",
                        "csrapproving",
                        CertificateControllers::approving),
                entry(
                        "certificatesigningrequest-signing-controller",
                        "csrsigning",
                        CertificateControllers::signing),
                entry(
                        "certificatesigningrequest-cleaner-controller",
                        "csrcleaner",
                        CertificateControllers::cleaning),
                entry(
                        "podcertificaterequest-cleaner-controller",
                        "podcertificaterequest-cleaner-controller",
                        PodRequestCleaner::start),
                entry(TRUST_BUNDLE_PUBLISHER, TRUST_BUNDLE_PUBLISHER, TrustBundlePublisher::start),
                entry("storage-version-migrator-controller", "svm", MigrationController::start),
                entry("disruption-controller", "disruption", DisruptionController::start),
                entry(
                        "service-cidr-controller",
                        "service-cidr-controller",
                        ServiceCidrController::start),
                entry("ttl-controller", "ttl", NodeTtl::start),
                entry(
                        "ttl-after-finished-controller",
                        "ttl-after-finished",
                        TtlAfterFinished::start),
                entry(
                        "persistentvolumeclaim-protection-controller",
                        "pvc-protection",
                        Protection::claims),
                entry(
                        "persistentvolume-protection-controller",
                        "pv-protection",
                        Protection::volumes),
                entry(
                        "volumeattributesclass-protection-controller",
                        "vac-protection",
                        Protection::volumeClasses),
                entry(
                        "validatingadmissionpolicy-status-controller",
                        "validatingadmissionpolicy-status",
                        PolicyStatus::start),
                entry(
                        "persistentvolume-binder-controller",
                        "persistentvolume-binder",
                        VolumeBinder::start),
                entry(
                        "persistentvolume-expander-controller",
                        "persistentvolume-expander",
                        VolumeExpander::start),
                entry(
                        "horizontal-pod-autoscaler-controller",
                        "horizontalpodautoscaling",
                        HorizontalAutoscaler::start),
                entry("ephemeral-volume-controller", "ephemeral-volume", EphemeralVolumes::start),
                entry(
                        "resourceclaim-controller",
                        "resource-claim-controller",
                        ResourceClaimController::start),
                entry("garbage-collector-controller", "garbagecollector", GarbageCollector::start));
    }

    private static Entry entry(String name, String alias, Controller.Starter starter) {
        return new Entry(name, alias, true, starter);
    }

    /** Whether a list such as that of {@code --controllers} enables an entry. */
    static boolean enabled(Entry entry, List<String> selection) {
        boolean all = false;
        for (String word : selection) {
            if (word.equals(entry.name()) || word.equals(entry.alias())) {
                return true;
            }
            if (word.equals("-" + entry.name()) || word.equals("-" + entry.alias())) {
                return false;
            }
            all |= word.equals("*");
        }
        return all && entry.byDefault();
    }

    /** The words of a selection that name no controller, here or upstream. */
    static Set<String> unknown(List<String> selection) {
        Set<String> unknown = new TreeSet<>();
        for (String word : selection) {
            String name = word.startsWith("-") ? word.substring(1) : word;
            boolean known =
                    name.equals("*")
                            || MISSING.contains(name)
                            || UPSTREAM_ONLY.contains(name)
                            || entries().stream()
                                    .anyMatch(entry ->
                                            name.equals(entry.name())
                                                    || name.equals(entry.alias()));
            if (!known) {
                unknown.add(name);
            }
        }
        return unknown;
    }

    /** The accounts in kube-system that controllers act as; they are created at the start. */
    static List<String> accounts() {
        return List.of(
                "attachdetach-controller",
                "certificate-controller",
                "cronjob-controller",
                "daemon-set-controller",
                "deployment-controller",
                "device-taint-eviction-controller",
                "disruption-controller",
                "endpoint-controller",
                "endpointslice-controller",
                "endpointslicemirroring-controller",
                "ephemeral-volume-controller",
                "expand-controller",
                "generic-garbage-collector",
                "horizontal-pod-autoscaler",
                "job-controller",
                "kube-apiserver-serving-clustertrustbundle-publisher",
                "legacy-service-account-token-cleaner",
                "namespace-controller",
                "node-controller",
                "persistent-volume-binder",
                "pod-garbage-collector",
                "podcertificaterequestcleaner",
                "pv-protection-controller",
                "pvc-protection-controller",
                "replicaset-controller",
                "replication-controller",
                "resource-claim-controller",
                "resourcequota-controller",
                "root-ca-cert-publisher",
                "service-account-controller",
                "service-cidrs-controller",
                "statefulset-controller",
                "storage-version-migrator-controller",
                "ttl-after-finished-controller",
                "ttl-controller",
                "validatingadmissionpolicy-status-controller",
                "volumeattributesclass-protection-controller");
    }
}
