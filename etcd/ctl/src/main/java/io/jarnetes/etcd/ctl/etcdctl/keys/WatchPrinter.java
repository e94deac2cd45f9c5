package io.jarnetes.etcd.ctl.etcdctl.keys;

import com.google.protobuf.Message;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.Watch;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.ChildExit;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Fields;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.proto.mvccpb.Event;
import io.jarnetes.text.GoQuote;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prints the events of a watch, and runs a command for each of them.
 *
 * @param command the command and its words; empty for none
 */
record WatchPrinter(Session session, List<String> command) {

    /** Prints events until the member ends the watch. */
    void print(Watch watch) {
        while (true) {
            WatchResponse response;
            try {
                response = watch.next();
            } catch (ClientException e) {
                synchronized (session) {
                    canceled(Bytes.of(e.text()));
                    WatchResponse empty = WatchResponse.newBuilder().setCanceled(true).build();
                    session.show(new Watched(empty, session.tool().at37()));
                }
                return;
            }
            synchronized (session) {
                show(response);
            }
            for (Event event : response.getEventsList()) {
                if (!command.isEmpty()) {
                    run(response, event);
                }
            }
            if (response.getCanceled()) {
                return;
            }
        }
    }

    private void show(WatchResponse response) {
        Tool tool = session.tool();
        if (response.getCanceled()) {
            canceled(
                    response.getCompactRevision() != 0
                            ? "etcdserver: mvcc: required revision has been compacted"
                            : "etcdserver: mvcc: required revision is a future revision");
        } else if (response.getEventsCount() == 0) {
            tool.out().println("progress notify: " + response.getHeader().getRevision());
        }
        session.show(new Watched(response, tool.at37()));
    }

    private void canceled(String reason) {
        session.tool().err().println("watch was canceled (" + reason + ")");
    }

    private void run(WatchResponse response, Event event) {
        Map<String, String> env = new LinkedHashMap<>();
        env.put("ETCD_WATCH_REVISION", "" + response.getHeader().getRevision());
        env.put("ETCD_WATCH_EVENT_TYPE", "\"" + event.getType() + "\"");
        env.put("ETCD_WATCH_KEY", GoQuote.ofBytes(Bytes.of(event.getKv().getKey())));
        env.put("ETCD_WATCH_VALUE", GoQuote.ofBytes(Bytes.of(event.getKv().getValue())));
        String problem = ChildExit.run(session.tool(), command, env).problem();
        if (!problem.isEmpty()) {
            String words =
                    command.stream()
                            .map(GoQuote::ofBytes)
                            .collect(Collectors.joining(" ", "[", "]"));
            session.tool().err().println("command " + words + " error (" + problem + ")");
            session.tool().stop().end(ExitException.ERROR);
        }
    }

    /**
     * Prints events.
     *
     * @param reasons whether to print why a watch ended, like 3.7
     */
    private record Watched(WatchResponse response, boolean reasons) implements Reply {
        @Override
        public void simple(Display display) {
            for (Event event : response.getEventsList()) {
                display.out().println(event.getType());
                if (event.hasPrevKv()) {
                    display.pair(event.getPrevKv());
                }
                display.pair(event.getKv());
            }
        }

        @Override
        public void fields(Fields fields) {
            fields.header(response.getHeader());
            for (Event event : response.getEventsList()) {
                fields.field("Type", event.getType());
                if (event.hasPrevKv()) {
                    fields.pair("Prev", event.getPrevKv());
                }
                fields.pair("", event.getKv());
            }
        }

        @Override
        public Object json() {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("Header", response.getHeader());
            boolean none = (reasons || !response.hasHeader()) && response.getEventsCount() == 0;
            fields.put("Events", none ? null : response.getEventsList());
            fields.put("CompactRevision", response.getCompactRevision());
            fields.put("Canceled", response.getCanceled());
            fields.put("Created", response.getCreated());
            if (reasons) {
                fields.put("CancelReason", Bytes.of(response.getCancelReason()));
            }
            return fields;
        }

        @Override
        public Message protobuf() {
            return response.toBuilder().clearWatchId().clearCancelReason().build();
        }
    }
}
