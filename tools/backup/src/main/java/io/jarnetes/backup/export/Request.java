package io.jarnetes.backup.export;

/**
 * What a user wants to export.
 *
 * @param word an object or a type; empty for all types
 * @param namespace empty for none
 * @param revision 0 for the newest at which the objects were intact
 * @param deletedSince 0, or the revision after which the objects were deleted
 * @param secrets whether Secrets are wanted even if the word doesn't name them
 * @param owned whether the objects that an operator owns are wanted
 * @param uncertain whether salvaged values are wanted that may never have been stored
 * @param folder whether the result may take several calls of kubectl
 */
public record Request(
        String word,
        String namespace,
        long revision,
        long deletedSince,
        boolean secrets,
        boolean owned,
        boolean uncertain,
        boolean folder) {}
