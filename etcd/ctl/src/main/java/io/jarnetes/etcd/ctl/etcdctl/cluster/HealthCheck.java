package io.jarnetes.etcd.ctl.etcdctl.cluster;

import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.CurrentMember;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest.AlarmAction;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks that one endpoint answers a read that a quorum has confirmed, and that no alarm is raised.
 */
final class HealthCheck {

    private HealthCheck() {}

    static EndpointReplies.Health of(Session session, String endpoint) {
        try (Client client =
                session.client(session.config().withEndpoints(List.of(endpoint)), "client")) {
            long began = System.nanoTime();
            Deadline deadline = session.deadline();
            String error = read(client, deadline);
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            return EndpointReplies.Health.after(
                    took, endpoint, error.isEmpty() ? alarms(client, deadline) : error);
        } catch (ExitException e) {
            return new EndpointReplies.Health(endpoint, "", "" + e.getMessage());
        }
    }

    /** Returns the error of a read that needs a quorum; empty if there is none. */
    private static String read(Client client, Deadline deadline) {
        try {
            CurrentMember.check(client, deadline);
            return "";
        } catch (ClientException e) {
            return Bytes.of(e.text());
        }
    }

    private static String alarms(Client client, Deadline deadline) {
        try {
            AlarmResponse response =
                    client.call(
                            Methods.alarm(),
                            AlarmRequest.newBuilder().setAction(AlarmAction.GET).build(),
                            deadline);
            return response.getAlarmsCount() == 0
                    ? ""
                    : response.getAlarmsList().stream()
                            .map(alarm -> alarm.getAlarm() + " ")
                            .collect(Collectors.joining("", "Active Alarm(s): ", ""));
        } catch (ClientException e) {
            return "Unable to fetch the alarm list";
        }
    }
}
