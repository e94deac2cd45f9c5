package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.text.Json;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import java.io.PrintStream;

/**
 * Prints responses in one format.
 *
 * @param hex whether to print keys and values in hexadecimal
 */
public record Display(Tool tool, Format format, boolean hex) {
    /** The formats by their names. */
    public enum Format {
        SIMPLE,
        FIELDS,
        JSON,
        PROTOBUF,
        TABLE
    }

    Display(Tool tool, String format, boolean hex) {
        this(tool, format(format), hex);
    }

    private static Format format(String name) {
        return switch (name) {
            case "simple" -> Format.SIMPLE;
            case "fields" -> Format.FIELDS;
            case "json" -> Format.JSON;
            case "protobuf" -> Format.PROTOBUF;
            case "table" -> Format.TABLE;
            default ->
                    throw new ExitException(ExitException.BAD_FEATURE, "unsupported output format");
        };
    }

    static ExitException unsupported(String format) {
        return new ExitException(
                ExitException.BAD_FEATURE, format + " not supported as output format");
    }

    public PrintStream out() {
        return tool.out();
    }

    void show(Reply reply) {
        switch (format) {
            case SIMPLE -> reply.simple(this);
            case FIELDS -> reply.fields(new Fields(out(), hex, tool.at35()));
            case JSON -> out().println(Json.of(reply.json()));
            case PROTOBUF -> out().writeBytes(reply.protobuf().toByteArray());
            case TABLE -> out().print(reply.table().text(tool.at37()));
        }
        out().flush();
    }

    /** Prints a key and its value on two lines. */
    public void pair(KeyValue pair) {
        out().println(readable(Bytes.of(pair.getKey())));
        value(pair);
    }

    public void value(KeyValue pair) {
        out().println(readable(Bytes.of(pair.getValue())));
    }

    private String readable(String bytes) {
        if (!hex) {
            return bytes;
        }
        StringBuilder text = new StringBuilder(4 * bytes.length());
        for (int i = 0; i < bytes.length(); i++) {
            text.append("\\x")
                    .append(Character.forDigit(bytes.charAt(i) >> 4, 16))
                    .append(Character.forDigit(bytes.charAt(i) & 15, 16));
        }
        return text.toString();
    }
}
