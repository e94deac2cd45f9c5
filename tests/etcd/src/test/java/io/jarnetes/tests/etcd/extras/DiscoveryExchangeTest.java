package io.jarnetes.tests.etcd.extras;

import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.proto.etcdserverpb.Member;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members of upstream and of this project find each other through an etcd of upstream. */
@Tag("etcd")
class DiscoveryExchangeTest {
    private static final String SIZE = "_config/size";

    @TempDir Path folder;

    @Test
    void membersFindEachOtherThroughApiV2() {
        Place service = service();
        try (Server server = Server.start(ServerProgram.theirs("3.5.30"), service, "--enable-v2");
                Hand hand = server.hand()) {
            hand.putV2("discovery/t/" + SIZE, "3");
            threeMeet("3.5.30", "--discovery=" + service.clientUrl() + "/v2/keys/discovery/t");
        }
    }

    @Test
    void membersFindEachOtherThroughApiV3() {
        Place service = service();
        try (Server server = Server.start(ServerProgram.theirs("3.6"), service);
                Hand hand = server.hand()) {
            hand.put("/_etcd/registry/t/" + SIZE, Hand.utf8("3"), 0);
            threeMeet("3.6", "--discovery-token=t", "--discovery-endpoints=" + service.clientUrl());
        }
    }

    private Place service() {
        return Place.cluster(folder.resolve("service"), 1).getFirst();
    }

    private void threeMeet(String version, String... how) {
        List<ServerProgram> serverPrograms =
                List.of(
                        ServerProgram.theirs(version),
                        ServerProgram.oursFor(version).with(new EtcdExtras()),
                        ServerProgram.oursFor(version).with(new EtcdExtras()));
        List<Server> members = new ArrayList<>();
        try {
            for (Place place : Place.cluster(folder.resolve("found"), serverPrograms.size())) {
                Place alone = place.discovering(place.name());
                members.add(Server.launch(serverPrograms.get(members.size()), alone, how));
            }
            for (Server member : members) {
                member.awaitServing();
                try (Hand hand = member.hand()) {
                    member.until(
                            "the names of all members",
                            () ->
                                    hand
                                            .cluster()
                                            .memberList(MemberListRequest.getDefaultInstance())
                                            .getMembersList()
                                            .stream()
                                            .map(Member::getName)
                                            .sorted()
                                            .toList()
                                            .equals(List.of("m0", "m1", "m2")));
                }
            }
        } finally {
            members.forEach(Server::close);
        }
    }
}
