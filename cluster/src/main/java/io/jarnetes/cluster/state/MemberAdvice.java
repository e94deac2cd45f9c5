package io.jarnetes.cluster.state;

import io.jarnetes.cluster.text.Command;
import java.util.List;

/**
 * Why a member doesn't run, and the commands that start it.
 *
 * @param name the name under which the commands start it
 */
public record MemberAdvice(String name, boolean learner, String cause, List<Command> commands) {}
