package io.jarnetes.challenges.format;

import io.jarnetes.backup.registry.Printable;
import io.jarnetes.console.lessons.Language;

/** A text in both languages. Control characters are escaped, so it is safe to print. */
public record Text(String english, String chinese) {

    public Text {
        english = Printable.text(english);
        chinese = Printable.text(chinese);
    }

    /** Reads one line from a map's key {@code text}, and its optional key {@code zh-TW}. */
    public static Text read(Entry map) {
        String english = line(map.get("text"));
        return new Text(english, map.find(Language.CHINESE.tag()).map(Text::line).orElse(english));
    }

    private static String line(Entry entry) {
        String text = entry.text().strip().replaceAll("\\s+", " ");
        if (text.isEmpty()) {
            throw entry.mistake(entry.key() + " is empty");
        }
        return text;
    }

    public String in(Language language) {
        return language.choose(english, chinese);
    }
}
