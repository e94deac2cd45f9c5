package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.QuotaLedger;
import io.jarnetes.apiserver.server.admission.podsecurity.PodSecurity;
import io.jarnetes.apiserver.server.admission.podsecurity.PodSecurityConfig;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.lookup.Listers;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The plugins that are on by default, except those of webhooks and policies. */
public final class BuiltInPlugins {

    private BuiltInPlugins() {}

    /**
     * @param quotas takes what is used of ResourceQuotas
     * @param random makes names of volumes; must be safe for all threads
     * @param notReadySeconds {@code --default-not-ready-toleration-seconds}
     * @param unreachableSeconds {@code --default-unreachable-toleration-seconds}
     */
    public static Set<AdmissionPlugin> all(
            Listers listers,
            QuotaLedger quotas,
            Authorizer authorizer,
            RandomGenerator random,
            long notReadySeconds,
            long unreachableSeconds,
            PodSecurityConfig podSecurity,
            LimitedResources limited) {
        return Set.of(
                new NamespaceLifecycle(listers),
                new LimitRanger(listers),
                new ServiceAccountPlugin(listers, random),
                new TaintNodesByCondition(),
                new PodSecurity(listers, podSecurity),
                new PriorityPlugin(listers),
                new DefaultTolerationSeconds(notReadySeconds, unreachableSeconds),
                DefaultClasses.storage(listers),
                new StorageObjectInUseProtection(),
                new ClaimResize(listers),
                new RuntimeClassPlugin(listers),
                new CertificatePlugins.Approval(authorizer),
                new CertificatePlugins.Signing(authorizer),
                new CertificatePlugins.Attest(authorizer),
                new CertificatePlugins.Subject(),
                DefaultClasses.ingress(listers),
                new PodTopologyLabels(listers),
                new NodeDeclaredFeatureValidator(listers),
                new PodResizeValidator(listers),
                new ResourceQuotaPlugin(listers, quotas, limited));
    }
}
