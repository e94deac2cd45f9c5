package io.jarnetes.cluster.control;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.base.probe.Probe;
import io.jarnetes.base.probe.Tap;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.cluster.text.UserException;
import java.util.List;

/**
 * Turns the console's buttons into requests.
 *
 * @param prompt writes the commands that the buttons show
 */
public record ConsoleProbe(Control control, Prompt prompt) implements Probe {

    @Override
    public Tap tap() {
        return control.members().tap();
    }

    @Override
    public List<MemberState> members() {
        return control.memberStates();
    }

    @Override
    public String command(MemberAction action, String member) {
        Command command = Command.jarnetes("member", action.word());
        return prompt.line(member.isEmpty() ? command : command.with(member));
    }

    @Override
    public void act(MemberAction action, String member) {
        try {
            control.execute(new Request.Act(action, List.of(member)));
        } catch (UserException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
