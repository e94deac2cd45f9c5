package io.jarnetes.apiserver.server.routes;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.ApiGroup;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.discovery.Discovery;
import io.jarnetes.apiserver.server.discovery.OtherServers;
import io.jarnetes.apiserver.server.endpoints.Warnings;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.http.answers.Answers;
import io.jarnetes.apiserver.server.http.answers.Documents;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.base.compatibility.EffectiveVersion;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Discovery: {@code /api}, {@code /apis} and the groups and versions below, plain and aggregated.
 */
final class DiscoveryPaths {

    private final ResourceTable builtIn;
    private final ServedResources own;
    private final OtherServers others;
    private final PublicAddress address;
    private final Documents documents;
    private final Supplier<Optional<String>> topWarning;

    /**
     * @param own the resources of this server
     * @param others the resources of aggregated servers
     * @param topWarning why {@code kubectl top} can't work
     */
    @Inject
    DiscoveryPaths(
            ResourceTable builtIn,
            ServedResources own,
            OtherServers others,
            PublicAddress address,
            Documents documents,
            @Named("top") Supplier<Optional<String>> topWarning) {
        this.builtIn = builtIn;
        this.own = own;
        this.others = others;
        this.address = address;
        this.documents = documents;
        this.topWarning = topWarning;
    }

    EffectiveVersion release() {
        return builtIn.release();
    }

    void install(PathMux mux) {
        mux.handle("/api", this::core);
        mux.handlePrefix("/api/", this::coreVersion);
        mux.handle("/api/", this::core);
        mux.handle("/apis", this::groups);
        mux.handle("/apis/", this::groups);
        mux.handlePrefix("/apis/", this::group);
        for (ApiGroup group : builtIn.groups()) {
            String root = group.name().isEmpty() ? "/api" : "/apis/" + group.name();
            if (!group.name().isEmpty()) {
                mux.handle(root, this::group);
            }
            group.versions()
                    .forEach(version ->
                            mux.handle(
                                    root + "/" + version.version(),
                                    group.name().isEmpty() ? this::coreVersion : this::group));
        }
    }

    /** All resources that are served now. */
    private ResourceTable table() {
        return others.with(own.all());
    }

    private Discovery discovery() {
        return new Discovery(table(), others.stale(), address.toString());
    }

    private void core(ApiRequest request, ApiResponse response) {
        Answers.onlyGet(request);
        Discovery now = discovery();
        documents.write(request, response, new Both(now::apiVersions, now::aggregatedCore));
    }

    private void groups(ApiRequest request, ApiResponse response) {
        // kubectl says which command it runs. This one looks here for the metrics, and gives up.
        if (request.headers().all("Kubectl-Command").stream()
                .anyMatch(command -> command.startsWith("kubectl top"))) {
            topWarning
                    .get()
                    .ifPresent(text -> response.addHeader("Warning", Warnings.header(text)));
        }
        Discovery now = discovery();
        documents.write(request, response, new Both(now::groupList, now::aggregatedGroups));
    }

    private void coreVersion(ApiRequest request, ApiResponse response) {
        version("", request.path().substring("/api/".length()), request, response);
    }

    private void group(ApiRequest request, ApiResponse response) {
        String[] words = request.path().substring("/apis/".length()).split("/", -1);
        boolean groupAlone = words.length == 1 || (words.length == 2 && words[1].isEmpty());
        if (!groupAlone) {
            String version = words.length == 2 || words[2].isEmpty() ? words[1] : "";
            version(words[0], version, request, response);
            return;
        }
        discovery()
                .group(words[0])
                .ifPresentOrElse(
                        tree -> plain(request, response, tree), () -> Answers.notFound(response));
    }

    private void version(String group, String version, ApiRequest request, ApiResponse response) {
        String name = version.endsWith("/") ? version.substring(0, version.length() - 1) : version;
        Optional<ObjectNode> resources = discovery().resourceList(new GroupVersion(group, name));
        if (resources.isPresent()) {
            if (builtIn.has(new GroupVersion(group, name))) {
                Answers.onlyGet(request);
            }
            plain(request, response, resources.get());
        } else if (table().group(group).isPresent()) {
            throw ApiException.noSuchResource();
        } else {
            Answers.notFound(response);
        }
    }

    private void plain(ApiRequest request, ApiResponse response, ObjectNode tree) {
        documents.write(request, response, () -> tree);
    }

    /** A document in both forms, each of which is made only when it is needed. */
    private record Both(Supplier<ObjectNode> whole, Supplier<ObjectNode> groups)
            implements Documents.Source {
        @Override
        public ObjectNode plain() {
            return whole.get();
        }

        @Override
        public ObjectNode aggregated() {
            return groups.get();
        }
    }
}
