package io.jarnetes.text.flags;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentParserTest {
    private final List<String> given = new ArrayList<>();

    private ArgumentParser parser(FlagSyntax syntax) {
        ArgumentParser parser = new ArgumentParser(syntax);
        parser.declare("name", "string", value -> given.add("name=" + value));
        parser.declare("follow", "bool", value -> given.add("follow=" + value));
        parser.declare("help", "bool", value -> given.add("help=" + value));
        parser.declare(
                "count",
                "int",
                value -> {
                    throw new IllegalArgumentException("refused");
                });
        for (String name : List.of("name", "follow", "help", "count")) {
            parser.shorthand(name.charAt(0), name);
        }
        return parser;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    PFLAG | a --name x b -- --name | [name=x] [a, b, --name]
                    PFLAG | -fn x - | [follow=true, name=x] [-]
                    PFLAG | -nx -n=y -n= --name= | [name=x, name=y, name==, name=] []
                    PFLAG | -fx | unknown shorthand flag: 'x' in -x
                    PFLAG | -help | unknown shorthand flag: 'e' in -elp
                    PFLAG | -5 | unknown shorthand flag: '5' in -5
                    PFLAG | -fn | flag needs an argument: 'n' in -n
                    PFLAG | ---name | bad flag syntax: ---name
                    PFLAG | --count=1 --nope | invalid argument "1" for "-c, --count" flag: refused
                    PFLAG | -ffalse | unknown shorthand flag: 'a' in -alse
                    PFLAG | --name --follow of | [name=--follow] [of]
                    GO | -name -1 a --follow | [name=-1, follow=true] [a]
                    GO | -n | flag provided but not defined: -n
                    GO | --name | flag needs an argument: -name
                    GO | -count 1 | invalid value "1" for flag -count: parse error
                    """)
    void aLineGivesFlagsAndArgumentsOrAnError(FlagSyntax syntax, String line, String expected) {
        String outcome;
        try {
            List<String> positional = parser(syntax).parse(List.of(line.split(" ")));
            outcome = given + " " + positional;
        } catch (FlagException e) {
            outcome = e.getMessage();
        }
        assertThat(outcome).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "-n x get, 2",
        "--name=x -f --other y get, 4",
        "--other=y get, 1",
        "-- -f, 1",
        "--name get, -1"
    })
    void aSubcommandIsFoundWithoutSettingFlags(String line, int index) {
        assertThat(parser(FlagSyntax.PFLAG).firstPositional(List.of(line.split(" "))))
                .isEqualTo(index);
        assertThat(given).isEmpty();
    }
}
