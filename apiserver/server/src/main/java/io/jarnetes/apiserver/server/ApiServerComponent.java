package io.jarnetes.apiserver.server;

import dagger.BindsInstance;
import dagger.Component;
import io.jarnetes.apiserver.server.aggregation.Aggregation;
import io.jarnetes.apiserver.server.bootstrap.Bootstrap;
import io.jarnetes.apiserver.server.bootstrap.Hooks;
import io.jarnetes.apiserver.server.capacity.MemoryGuard;
import io.jarnetes.apiserver.server.customresources.CustomResources;
import io.jarnetes.apiserver.server.http.Deadlines;
import io.jarnetes.apiserver.server.http.HttpServer;
import io.jarnetes.apiserver.server.http.RequestFilters;
import io.jarnetes.apiserver.server.lab.LabModule;
import io.jarnetes.apiserver.server.lab.LabSettings;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.routes.HealthPaths;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import jakarta.inject.Singleton;
import java.time.Clock;

/**
 * All parts of one API server. To see what a part is given, look at its constructor; where there is
 * a choice, a method of one of the modules makes it. Making a part starts no thread: {@link
 * ApiServer} starts and ends the parts, in the order that it says.
 */
@Singleton
@Component(
        modules = {
            FilesModule.class,
            StorageModule.class,
            AccessModule.class,
            AdmissionModule.class,
            ServingModule.class,
            LabModule.class
        })
interface ApiServerComponent {

    Closer closer();

    ServingCertificate certificate();

    AccessFiles accessFiles();

    Encryption encryption();

    Storage storage();

    ObjectCounts objectCounts();

    MemoryGuard memoryGuard();

    CustomResources customResources();

    EtcdStart etcdStart();

    Hooks hooks();

    Followers followers();

    Aggregation aggregation();

    SpecialStores specialStores();

    HttpServer httpServer();

    Deadlines deadlines();

    RequestFilters requestFilters();

    Bootstrap bootstrap();

    HealthPaths healthPaths();

    /** Makes the component from what the caller brings. */
    @Component.Factory
    interface Factory {

        /**
         * @param etcd opens connections to etcd
         * @param supervisor of all threads that the server can't go on without
         */
        ApiServerComponent create(
                @BindsInstance ApiServerConfig config,
                @BindsInstance EtcdConnector etcd,
                @BindsInstance Clock clock,
                @BindsInstance LabSettings lab,
                @BindsInstance Supervisor supervisor,
                @BindsInstance Log log);
    }
}
