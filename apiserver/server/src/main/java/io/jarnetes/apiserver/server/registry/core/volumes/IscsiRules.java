package io.jarnetes.apiserver.server.registry.core.volumes;

import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Volumes over iSCSI, whose names end up in the kubelet's commands. */
final class IscsiRules {

    private static final int MAX_LUN = 255;
    private static final int MAX_INTERFACE_BYTES = 64;
    private static final String FORMAT = "must be valid format";

    /** The formats of names, by their first three letters. */
    private static final Map<String, Pattern> NAMES =
            Map.of(
                    "iqn",
                    Pattern.compile("iqn\\.\\d{4}-\\d{2}\\.[\\p{Alnum}.-]+:[^,;*&$|\\s]+"),
                    "eui",
                    Pattern.compile("eui.\\p{Alnum}{16}"),
                    "naa",
                    Pattern.compile("naa.\\p{Alnum}{32}"));

    private IscsiRules() {}

    static void ofPod(Field volume) {
        common(volume.at("iscsi"), FORMAT + " starting with iqn, eui, or naa");
        interfaceName(volume.at("iscsi"), volume.at("name").text(), volume.at("name"));
    }

    static void ofVolume(Field source, String name) {
        interfaceName(
                source, name, source.at("targetPortal").called(source.path() + ".targetportal"));
        common(source, FORMAT);
        if (source.at("secretRef").set()) {
            source.at("secretRef").at("name").needed();
        }
    }

    private static void common(Field source, String unknownFormat) {
        source.at("iqn").needed(name -> name(name, unknownFormat));
        source.at("lun").between(0, MAX_LUN);
        if ((source.at("chapAuthDiscovery").flag() || source.at("chapAuthSession").flag())
                && !source.at("secretRef").set()) {
            source.at("secretRef").required("");
        }
        source.at("initiatorName")
                .called(source.path() + ".initiatorname")
                .ifSet(name -> name(name, unknownFormat));
    }

    private static List<String> name(String name, String unknownFormat) {
        Pattern format = NAMES.get(name.substring(0, Math.min(3, name.length())));
        if (format == null) {
            return List.of(unknownFormat);
        }
        return format.matcher(name).matches() ? List.of() : List.of(FORMAT);
    }

    private static void interfaceName(Field source, String volume, Field blamed) {
        if (source.at("initiatorName").set()
                && volume.length() + 1 + source.at("targetPortal").bytes() > MAX_INTERFACE_BYTES) {
            blamed.invalid(
                    "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.");
        }
    }
}
