package io.jarnetes.apiserver.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The requests of {@link RefusedWritesTest}: few names and addresses, so that many collide. */
final class RandomWrites {

    static final String NAMESPACE = "/api/v1/namespaces/t";
    static final String SERVICES = NAMESPACE + "/services";
    static final String PODS = NAMESPACE + "/pods";
    static final int FIRST_PORT = 30_000;

    record Request(String method, String path, String body) {}

    private RandomWrites() {}

    static Request service(Random random) {
        String name = any(random, "a", "b", "c", "d", "e", "f");
        String type =
                any(
                        random,
                        "ClusterIP",
                        "NodePort",
                        "NodePort",
                        "LoadBalancer",
                        "LoadBalancer",
                        "ExternalName");
        List<String> ports = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            ports.add(
                    "{'name':'p%d','port':%d,'protocol':'%s','nodePort':%d}"
                            .formatted(
                                    i,
                                    80 + random.nextInt(4),
                                    any(random, "TCP", "UDP"),
                                    random.nextInt(3) > 0 ? 0 : FIRST_PORT + random.nextInt(7)));
        }
        String more =
                switch (type) {
                    case "ExternalName" -> ",'externalName':'x.test'";
                    case "LoadBalancer" ->
                            any(
                                    random,
                                    "",
                                    ",'allocateLoadBalancerNodePorts':false",
                                    ",'externalTrafficPolicy':'Local'",
                                    ",'externalTrafficPolicy':'Local','healthCheckNodePort':"
                                            + (FIRST_PORT + random.nextInt(7)));
                    default -> "";
                };
        int host = 1 + random.nextInt(7);
        String addresses =
                any(
                        random,
                        "",
                        "",
                        "",
                        ",'clusterIP':'None'",
                        ",'clusterIP':'10.0.0." + host + "'",
                        ",'clusterIP':'FD00::" + host + "'",
                        ",'ipFamilyPolicy':'SingleStack'",
                        ",'ipFamilyPolicy':'RequireDualStack'",
                        ",'ipFamilyPolicy':'PreferDualStack','clusterIP':'10.0.0.%d','clusterIPs':['10.0.0.%1$d','fd00::%d']"
                                .formatted(host, 1 + random.nextInt(7)));
        String body =
                "{'apiVersion':'v1','kind':'Service',%s,'spec':{'type':'%s','ports':%s%s%s}}"
                        .formatted(metadata(random, name), type, ports, more, addresses);
        String path = SERVICES + "/" + name;
        return switch (random.nextInt(8)) {
            case 0 -> new Request("DELETE", path, any(random, "", "{'preconditions':{'uid':'x'}}"));
            case 1 -> new Request("PUT", path, body);
            case 2 -> new Request("MERGE", path, body);
            case 3 ->
                    new Request(
                            "APPLY", path + "?fieldManager=m&force=" + random.nextBoolean(), body);
            default -> new Request("POST", SERVICES, body);
        };
    }

    static Request other(Random random) {
        String name = any(random, "a", "b");
        String pod = PODS + "/" + name;
        String metadata = metadata(random, name);
        return switch (random.nextInt(10)) {
            case 0, 1 ->
                    new Request(
                            "POST",
                            PODS,
                            "{%s,'spec':{'containers':[{'name':'c','image':'i'}]}}"
                                    .formatted(metadata));
            case 2 ->
                    new Request(
                            "POST",
                            pod + "/binding",
                            "{%s,'target':{'name':'%s'}}"
                                    .formatted(metadata, any(random, "n", "n", "")));
            case 3 ->
                    new Request(
                            "MERGE",
                            pod + "/status",
                            "{%s,'status':{'phase':'Running','conditions':[{'type':'Ready','status':'%s'}]}}"
                                    .formatted(metadata, any(random, "True", "True", "False")));
            case 4, 5 ->
                    new Request(
                            "POST",
                            pod + "/eviction",
                            "{'apiVersion':'policy/v1','kind':'Eviction',%s,'deleteOptions':{%s}}"
                                    .formatted(
                                            metadata,
                                            any(
                                                    random,
                                                    "",
                                                    "'preconditions':{'uid':'x'}",
                                                    "'preconditions':{'resourceVersion':'1'}",
                                                    "'propagationPolicy':'x'")));
            case 6 ->
                    new Request(
                            "POST",
                            NAMESPACE + "/serviceaccounts/default/token",
                            "{'spec':{'expirationSeconds':%s,'boundObjectRef':{'apiVersion':'v1','kind':'Pod','name':'%s'}}}"
                                    .formatted(any(random, "1", "600"), name));
            case 7 ->
                    new Request(
                            "POST",
                            ReadyApi.DEFINITIONS,
                            definition(
                                    any(random, "things", "others"),
                                    any(random, "Cluster", "Nowhere"),
                                    rarely(random, "'refuse':'true'")));
            case 8 ->
                    new Request(
                            "DELETE",
                            any(random, ReadyApi.DEFINITIONS + "/things.x.test", NAMESPACE),
                            "{'preconditions':{'uid':'x'}}");
            default ->
                    new Request(
                            "APPLY",
                            "/apis/x.test/v1/things/"
                                    + name
                                    + "?fieldManager="
                                    + any(random, "m", "n"),
                            "{'apiVersion':'x.test/v1','kind':'Thing',%s,'size':%d}"
                                    .formatted(metadata, random.nextInt(4)));
        };
    }

    static String definition(String plural, String scope, String labels) {
        return """
        {'metadata':{'name':'%s.x.test','labels':{%s}},'spec':{'group':'x.test','scope':'%s',
        'names':{'plural':'%1$s','kind':'Thing'},'versions':[{'name':'v1','served':true,'storage':true,
        'schema':{'openAPIV3Schema':{'type':'object','properties':{'size':{'type':'integer','maximum':2}}}}}]}}\
        """
                .formatted(plural, labels, scope);
    }

    private static String metadata(Random random, String name) {
        return "'metadata':{'name':'%s'%s%s}"
                .formatted(
                        name,
                        rarely(random, ",'labels':{'refuse':'true'}"),
                        rarely(
                                random,
                                any(
                                        random,
                                        ",'resourceVersion':'1'",
                                        ",'annotations':{'-':''}",
                                        "")));
    }

    private static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String rarely(Random random, String text) {
        return random.nextInt(8) == 0 ? text : "";
    }
}
