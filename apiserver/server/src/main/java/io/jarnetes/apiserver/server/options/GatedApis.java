package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.base.compatibility.VersionFlags.GatedApi;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The feature gates that upstream needs beside {@code --runtime-config} to serve an API. */
final class GatedApis {

    /**
     * @param limit see {@link GatedApi}
     */
    private record Gate(String name, String resource, String limit) {}

    private static final List<Gate> GATES =
            List.of(
                    new Gate("ClusterTrustBundle", "clustertrustbundles", ""),
                    new Gate("CoordinatedLeaderElection", "leasecandidates", "none is elected"),
                    new Gate("DRADeviceTaintRules", "devicetaintrules", ""),
                    new Gate("DRAResourcePoolStatus", "resourcepoolstatusrequests", ""),
                    new Gate("DynamicResourceAllocation", "resourceclaims", ""),
                    new Gate("MutatingAdmissionPolicy", "mutatingadmissionpolicies", ""),
                    new Gate("PodCertificateRequest", "podcertificaterequests", ""),
                    new Gate("StorageVersionAPI", "storageversions", "this server publishes none"),
                    new Gate("StorageVersionMigrator", "storageversionmigrations", ""),
                    new Gate("VolumeAttributesClass", "volumeattributesclasses", ""));

    private GatedApis() {}

    /** By the name of the gate. */
    static Map<String, GatedApi> of(RuntimeConfig config) {
        ResourceTable table = config.served();
        Map<String, GatedApi> apis = new HashMap<>();
        for (Gate gate : GATES) {
            List<String> served = keys(table, gate);
            String setting =
                    served.isEmpty()
                            ? keys(ResourceTable.known(), gate).getFirst() + "=true"
                            : served.stream()
                                    .map(key -> key + "=false")
                                    .collect(Collectors.joining(","));
            apis.put(
                    gate.name, new GatedApi(gate.resource, !served.isEmpty(), setting, gate.limit));
        }
        return apis;
    }

    private static List<String> keys(ResourceTable table, Gate gate) {
        return table.all().stream()
                .filter(each -> each.plural().equals(gate.resource))
                .map(each -> RuntimeConfig.keys(each).getFirst())
                .toList();
    }
}
