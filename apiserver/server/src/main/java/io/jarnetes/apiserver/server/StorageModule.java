package io.jarnetes.apiserver.server;

import dagger.Module;
import dagger.Provides;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.schema.defaults.Defaults;
import io.jarnetes.apiserver.server.customresources.CustomResources;
import io.jarnetes.apiserver.server.customresources.schema.DefaultsCheck;
import io.jarnetes.apiserver.server.health.EtcdProbe;
import io.jarnetes.apiserver.server.health.EtcdProbes;
import io.jarnetes.apiserver.server.http.Loops;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.options.RuntimeConfig;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.FieldManager;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.Served;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInKinds;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInRegistry;
import io.jarnetes.apiserver.server.registry.conversion.BuiltInConverter;
import io.jarnetes.apiserver.server.registry.declaration.ServiceSettings;
import io.jarnetes.apiserver.server.registry.managedfields.ManagedKinds;
import io.jarnetes.apiserver.server.registry.managedfields.SchemaFieldManager;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.etcd.EtcdConnection;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.kubemodel.syntax.AddressRange;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The connection to etcd, the storage, the registry on top of it, and the schemas of both. */
@Module
interface StorageModule {

    @Provides
    @Singleton
    static EtcdConnection etcd(
            ApiServerConfig config, EtcdConnector connector, Loops loops, Closer closer) {
        return closer.add(connector.connect(config.etcd(), loops), EtcdConnection::close);
    }

    @Provides
    static EtcdKv keys(EtcdConnection etcd) {
        return etcd.kv();
    }

    /** One connection for each set of members in {@code --etcd-servers-overrides}, in order. */
    @Provides
    @Singleton
    static Map<Set<String>, EtcdKv> overrides(
            ApiServerConfig config, EtcdConnector connector, Loops loops, Closer closer) {
        Map<Set<String>, EtcdKv> others = new LinkedHashMap<>();
        for (ApiServerConfig.Override each : config.etcd().overrides()) {
            others.computeIfAbsent(
                    Set.copyOf(each.endpoints()),
                    _ ->
                            closer.add(
                                            connector.connect(
                                                    config.etcd().at(each.endpoints()), loops),
                                            EtcdConnection::close)
                                    .kv());
        }
        return others;
    }

    @Provides
    static Storage.Settings settings(
            ApiServerConfig config,
            MediaType stored,
            Encryption encryption,
            Map<Set<String>, EtcdKv> others) {
        ApiServerConfig.Etcd etcd = config.etcd();
        Map<String, EtcdKv> elsewhere = new HashMap<>();
        for (ApiServerConfig.Override each : etcd.overrides()) {
            elsewhere.put(
                    each.group() + "/" + each.resource(),
                    Objects.requireNonNull(others.get(Set.copyOf(each.endpoints()))));
        }
        return new Storage.Settings(
                etcd.prefix(),
                stored,
                encryption,
                etcd.leaseReuse(),
                etcd.compactionInterval(),
                elsewhere);
    }

    /** The format of objects in etcd. */
    @Provides
    static MediaType stored(ApiServerConfig config) {
        return MediaType.of(config.etcd().mediaType()).orElseThrow();
    }

    @Provides
    @Singleton
    static EtcdProbes probes(Storage storage, Map<Set<String>, EtcdKv> others) {
        return new EtcdProbes(
                Stream.concat(Stream.of(storage.kv()), others.values().stream())
                        .map(kv -> new EtcdProbe(() -> kv.get(storage.prefix() + "health")))
                        .toList());
    }

    /** The built-in resources. Parts that need custom ones, too, ask for {@link Served}. */
    @Provides
    @Singleton
    static ResourceTable table(ApiServerConfig config) {
        return config.runtimeConfig().served();
    }

    @Provides
    @Singleton
    static Schema schema() {
        return Schema.builtIn();
    }

    @Provides
    @Singleton
    static TreeCodec codec(Schema schema) {
        return TreeCodec.of(schema);
    }

    @Provides
    @Singleton
    static Defaulting defaulting(Schema schema, Clock clock) {
        return new Defaults(schema, clock);
    }

    /** Safe for all threads. */
    @Provides
    @Singleton
    static RandomGenerator random() {
        return new SecureRandom();
    }

    @Provides
    @Singleton
    static Environment environment(
            Clock clock,
            RandomGenerator random,
            Defaulting defaulting,
            Schema schema,
            TreeCodec codec) {
        FieldManager fieldManager = new SchemaFieldManager(new BuiltInKinds(schema, codec), codec);
        return new Environment(clock, random, defaulting, fieldManager);
    }

    @Provides
    @Singleton
    static Registry registry(
            ApiServerConfig config,
            ResourceTable table,
            Storage storage,
            Environment environment,
            BuiltInConverter converter,
            TreeCodec codec) {
        ApiServerConfig.Network network = config.network();
        return BuiltInRegistry.create(
                RuntimeConfig.stored(table),
                storage,
                environment.with(table.release()),
                converter,
                config.etcd().eventTtl().toSeconds(),
                new ServiceSettings(
                        network.serviceRanges().stream().map(AddressRange::parse).toList(),
                        network.nodePortBase(),
                        network.nodePortCount()),
                network.allowPrivileged(),
                DefaultsCheck.with(codec));
    }

    @Provides
    static ServedResources served(CustomResources customs) {
        return customs;
    }

    @Provides
    static VersionConverter servedConverter(CustomResources customs) {
        return customs.converter();
    }

    @Provides
    @Served
    @Singleton
    static TreeCodec servedCodec(CustomResources customs, TreeCodec codec) {
        return customs.codec(codec);
    }

    @Provides
    @Served
    static Schema servedSchema(CustomResources customs) {
        return customs.types();
    }

    @Provides
    static ManagedKinds managedKinds(CustomResources customs) {
        return customs.managedKinds();
    }
}
