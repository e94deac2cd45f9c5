package io.jarnetes.base.yaml;

import java.util.List;

/** A part of a document, before its scalars are converted to values; lines count from 0. */
sealed interface YamlNode {

    int line();

    /**
     * @param tag empty where the text gives none
     * @param plain neither quoted nor tagged, so that its text tells its type
     */
    record Scalar(int line, String tag, String text, boolean plain) implements YamlNode {}

    record Sequence(int line, List<YamlNode> items) implements YamlNode {}

    /**
     * @param content keys and values in turn
     */
    record Mapping(int line, List<YamlNode> content) implements YamlNode {}

    /**
     * A class and not a record, so that two aliases are never equal, even with the same content.
     */
    final class Alias implements YamlNode {
        private final int line;
        private final String name;
        private final YamlNode target;

        Alias(int line, String name, YamlNode target) {
            this.line = line;
            this.name = name;
            this.target = target;
        }

        @Override
        public int line() {
            return line;
        }

        String name() {
            return name;
        }

        YamlNode target() {
            return target;
        }
    }
}
