package io.jarnetes.etcd.ctl.etcdctl.keys;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Terminal;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import java.util.List;
import java.util.function.Consumer;

/** {@code etcdctl txn}: conditions and requests from standard input. */
public final class TxnCommand {
    private final Tool tool;
    private final Flag<Boolean> interactive;

    private TxnCommand(Tool tool, Flag<Boolean> interactive) {
        this.tool = tool;
        this.interactive = interactive;
    }

    public static void declare(Tool tool, Command command) {
        command.describe(
                """
                Reads three lists from standard input, each ended by an empty line: conditions,
                requests to run if all conditions are true, and requests to run otherwise.

                mod("key1") > "0"

                put key1 "overwrote-key1"

                put key1 "created-key1"
                put key2 "some extra key"

                Conditions compare ver, create, mod, val or lease; requests are get, put and del.
                """);
        Session session = new Session(tool, command);
        Flag<Boolean> interactive =
                command.flags().bool("interactive", false, "Input transaction in interactive mode");
        command.flags().shorthand('i', interactive);
        TxnCommand txn = new TxnCommand(tool, interactive);
        command.does(args -> {
            if (!args.isEmpty()) {
                throw Session.badArguments("txn command does not accept argument");
            }
            session.config();
            TxnRequest request = txn.read();
            session.show(
                    new KeyReplies.Committed(
                            session.ask(
                                    Method.write("KV/Txn", TxnResponse.parser()),
                                    request,
                                    Deadline.NEVER)));
        });
    }

    private TxnRequest read() {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        lines("compares:", line -> request.addCompare(Comparison.parse(line)));
        lines("success requests (get, put, del):", line -> request.addSuccess(operation(line)));
        lines("failure requests (get, put, del):", line -> request.addFailure(operation(line)));
        return request.build();
    }

    private void lines(String prompt, Consumer<String> each) {
        if (interactive.get()) {
            tool.out().println(prompt);
            tool.out().flush();
        }
        while (true) {
            String line = Terminal.line(tool.in());
            if (line == null) {
                throw new ExitException(ExitException.INVALID_INPUT, "EOF");
            }
            if (line.isBlank()) {
                return;
            }
            each.accept(line.strip());
        }
    }

    private RequestOp operation(String line) {
        List<String> words = Words.of(line);
        if (words.size() < 2) {
            throw new ExitException(
                    ExitException.INVALID_INPUT, "invalid txn compare request: " + line);
        }
        RequestOp.Builder operation = RequestOp.newBuilder();
        Flags flags = new Flags(FlagSyntax.PFLAG);
        List<String> rest = words.subList(1, words.size());
        try {
            switch (words.getFirst()) {
                case "get", "g", "ge" -> {
                    GetCommand get = new GetCommand(flags, tool.at37());
                    operation.setRequestRange(get.request(flags.parse(rest)));
                }
                case "put", "p", "pu" -> {
                    PutCommand put = new PutCommand(flags);
                    operation.setRequestPut(put.request(tool, flags.parse(rest)));
                }
                case "del", "d", "de" -> {
                    DelCommand del = new DelCommand(flags);
                    operation.setRequestDeleteRange(del.request(tool, flags.parse(rest)));
                }
                default -> throw invalid(line);
            }
        } catch (FlagException e) {
            throw invalid(line);
        }
        return operation.build();
    }

    private static ExitException invalid(String line) {
        return new ExitException(ExitException.INVALID_INPUT, "invalid txn request: " + line);
    }
}
