package io.jarnetes.console.lessons;

import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.ConsoleException.Code;

/** The languages of the lessons. */
public enum Language {
    ENGLISH("en", ""),
    CHINESE("zh-TW", "zh-TW/");

    final String tag;
    final String folder;

    Language(String tag, String folder) {
        this.tag = tag;
        this.folder = folder;
    }

    public String tag() {
        return tag;
    }

    /** What the names of this language's files begin with. */
    public String folder() {
        return folder;
    }

    public String choose(String english, String chinese) {
        return this == CHINESE ? chinese : english;
    }

    public static Language of(String tag) {
        if (tag.isEmpty() || tag.equals(ENGLISH.tag)) {
            return ENGLISH;
        }
        if (tag.equals(CHINESE.tag)) {
            return CHINESE;
        }
        throw new ConsoleException(Code.BAD_REQUEST, "lang must be en or zh-TW");
    }
}
