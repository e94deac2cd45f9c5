package io.jarnetes.apiserver.server;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import dagger.multibindings.ElementsIntoSet;
import dagger.multibindings.IntoSet;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.QuotaLedger;
import io.jarnetes.apiserver.server.admission.optional.OptionalPlugins;
import io.jarnetes.apiserver.server.admission.plugins.AdmissionPlugins;
import io.jarnetes.apiserver.server.admission.plugins.BuiltInPlugins;
import io.jarnetes.apiserver.server.admission.policies.Patches;
import io.jarnetes.apiserver.server.admission.policies.Policies;
import io.jarnetes.apiserver.server.admission.webhooks.Webhooks;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.capacity.MemoryGuard;
import io.jarnetes.apiserver.server.lab.HelmTests;
import io.jarnetes.apiserver.server.lab.LabSettings;
import io.jarnetes.apiserver.server.lab.MissingAddons;
import io.jarnetes.apiserver.server.listers.RegistryListers;
import io.jarnetes.apiserver.server.listers.RegistryNamespaces;
import io.jarnetes.apiserver.server.listers.RegistryQuotas;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.registry.Served;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.registry.managedfields.Overlay;
import io.jarnetes.apiserver.server.reviews.HookClients;
import io.jarnetes.apiserver.server.reviews.ServiceRoutes;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The set of all admission plugins, and the chain of those that are on. */
@Module
interface AdmissionModule {

    @Provides
    @Singleton
    static AdmissionChain chain(
            ApiServerConfig config,
            AdmissionPlugins plugins,
            MissingAddons addons,
            Listers listers,
            MemoryGuard memory) {
        // The guard comes first, so that no quota is charged for an object that it refuses.
        AdmissionChain chain =
                plugins.chain(config.admission().enabled(), config.admission().disabled())
                        .after(memory);
        if (addons.simulated()) {
            chain = chain.then(new HelmTests(listers));
        }
        return addons.missing().isEmpty() ? chain : chain.then(addons);
    }

    @Provides
    @ElementsIntoSet
    static Set<AdmissionPlugin> builtIn(
            ApiServerConfig config,
            Listers listers,
            QuotaLedger quotas,
            Authorizer authorizer,
            RandomGenerator random,
            AccessFiles files) {
        return BuiltInPlugins.all(
                listers,
                quotas,
                authorizer,
                random,
                config.admission().notReadySeconds(),
                config.admission().unreachableSeconds(),
                files.admission().podSecurity(),
                files.admission().limited());
    }

    @Provides
    @ElementsIntoSet
    static Set<AdmissionPlugin> optional(
            ApiServerConfig config, OptionalPlugins optional, AccessFiles files, Closer closer) {
        Set<AdmissionPlugin> plugins = new HashSet<>();
        for (String name : config.admission().enabled()) {
            try {
                files.admission()
                        .settings(name, settings -> optional.make(name, settings))
                        .ifPresent(
                                plugin -> plugins.add(closer.add(plugin, AdmissionPlugin::close)));
            } catch (IOException e) {
                throw new IllegalArgumentException(
                        "couldn't init admission plugin \"%s\": can't read %s"
                                .formatted(name, e.getMessage()),
                        e);
            }
        }
        return plugins;
    }

    @Provides
    static OptionalPlugins optionalPlugins(
            Listers listers,
            Authorizer authorizer,
            ServedResources served,
            RegistryNamespaces namespaces,
            Metrics metrics,
            Log log) {
        return new OptionalPlugins(listers, authorizer, served, namespaces, metrics, log);
    }

    @Provides
    @IntoSet
    static AdmissionPlugin validatingPolicies(Policies policies) {
        return policies.validating();
    }

    @Provides
    @IntoSet
    static AdmissionPlugin mutatingPolicies(
            Policies policies, @Served TreeCodec codec, Defaulting defaulting, Overlay overlay) {
        return policies.mutating(new Patches(codec, defaulting, overlay));
    }

    @Provides
    @IntoSet
    static AdmissionPlugin validatingWebhooks(
            Webhooks webhooks,
            ApiServerConfig config,
            AccessFiles files,
            HookClients clients,
            Closer closer) {
        return webhooks.validating(
                clients(clients, files, "ValidatingAdmissionWebhook", closer),
                config.kubelets().skipSimulatedWebhooks());
    }

    @Provides
    @IntoSet
    static AdmissionPlugin mutatingWebhooks(
            Webhooks webhooks,
            ApiServerConfig config,
            AccessFiles files,
            HookClients clients,
            Closer closer) {
        return webhooks.mutating(
                clients(clients, files, "MutatingAdmissionWebhook", closer),
                config.kubelets().skipSimulatedWebhooks());
    }

    /** With the credentials that the plugin's configuration names. */
    private static HookClients clients(
            HookClients clients, AccessFiles files, String plugin, Closer closer) {
        return closer.add(clients.as(files.admission().of(plugin)), HookClients::close);
    }

    @Provides
    static ServiceRoutes routes(Listers listers, NodeRoutes nodes, RandomGenerator random) {
        return new ServiceRoutes(listers, nodes, random);
    }

    @Provides
    static NodeRoutes nodes(
            ApiServerConfig config, Listers listers, AccessFiles files, LabSettings lab) {
        return new NodeRoutes(
                listers, config.kubelets(), files.kubelets(), lab.confined(), lab.workers());
    }

    @Binds
    Listers listers(RegistryListers listers);

    @Binds
    QuotaLedger quotas(RegistryQuotas quotas);
}
