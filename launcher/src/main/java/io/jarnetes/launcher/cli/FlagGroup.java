package io.jarnetes.launcher.cli;

/** Some of a command's flags. As in an {@link OwnCommand}, each field declares its flag. */
abstract class FlagGroup {
    final OwnFlags flags;

    FlagGroup(OwnFlags flags) {
        this.flags = flags;
    }
}
