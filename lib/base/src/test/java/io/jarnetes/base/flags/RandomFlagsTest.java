package io.jarnetes.base.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.compatibility.EffectiveVersion;
import io.jarnetes.base.compatibility.VersionFlags;
import io.jarnetes.tests.support.RandomInput;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damaged command lines, with flags of every type. */
@Tag("random")
class RandomFlagsTest {

    private static final List<String> EXAMPLES =
            List.of(
                    "--name a --on=false --count 0x10 --share=.5 --wait 1m --list a,\"b,\"\"c\" --map a=b,c=d -- e",
                    "--emulated-version kube=1.35.0 --feature-gates kube:AllBeta=true,HostnameOverride=false",
                    "-name=a b");

    @ParameterizedTest
    @EnumSource
    void commandLines(FlagSyntax syntax) {
        RandomInput.ofText(
                        syntax + " flags",
                        EXAMPLES,
                        List.of("-", " ", "=", ",", "\"", "n", ".0", "9"))
                .refusedWith(FlagException.class, IllegalArgumentException.class)
                // Each use of a list's flag copies the list, and a command line is short.
                .allocatingUpToMib(1024)
                .feedText(
                        1000,
                        line -> {
                            Flags flags = new Flags(syntax);
                            flags.shorthand('n', flags.string("name", "", ""));
                            flags.bool("on", false, "");
                            flags.integer("count", 0, "");
                            flags.number("share", 0, "");
                            flags.duration("wait", Duration.ZERO, "");
                            flags.strings("list", List.of(), "");
                            flags.map("map", Map.of(), "");
                            VersionFlags versions = new VersionFlags(flags);
                            flags.parse(List.of(line.split(" ")));
                            versions.version();
                            versions.checkGates(Map::of);
                        });
    }

    @Test
    void aVersionMayHaveAnyNumberOfZeros() throws FlagException {
        Flags flags = new Flags(FlagSyntax.PFLAG);
        VersionFlags versions = new VersionFlags(flags);
        flags.set(VersionFlags.EMULATED, "1.35" + ".0".repeat(50_000));
        assertThat(versions.version()).isEqualTo(new EffectiveVersion(35, 34));
    }
}
