package io.jarnetes.apiserver.server.printers;

import io.jarnetes.kubemodel.Trees;
import java.util.stream.Collectors;

/** The row of a CustomResourceDefinition. */
final class DefinitionPrinter {

    private DefinitionPrinter() {}

    static void print(Row row) {
        String versions =
                row.items("/spec/versions").stream()
                        .filter(each -> Trees.flag(each, "served"))
                        .map(each ->
                                Trees.text(each, "name")
                                        + (Trees.flag(each, "storage") ? "(storage)" : ""))
                        .sorted()
                        .collect(Collectors.joining(","));
        row.name()
                .text(row.str("/spec/scope"))
                .text(versions)
                .text(row.str("/metadata/creationTimestamp"))
                .text(row.str("/spec/group"))
                .text(row.str("/spec/names/kind"))
                .text(row.strings("/spec/names/shortNames", ","))
                .flag(row.isTrue("Established"));
    }
}
