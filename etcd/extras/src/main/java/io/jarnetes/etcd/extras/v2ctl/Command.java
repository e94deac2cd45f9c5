package io.jarnetes.etcd.extras.v2ctl;

import io.jarnetes.base.flags.Flags;
import java.util.List;

/** A command of API v2. */
interface Command {
    String name();

    void declare(Flags flags);

    /**
     * @param words the words of the command line that aren't flags, without the command's name
     * @return the exit status
     */
    int run(V2Commands tool, List<String> words);
}
