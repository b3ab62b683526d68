package io.distric.dsl.upgrade;

import io.distric.dsl.ast.DeclarationKind;

/**
 * Something that an unchanged declaration does differently from engine level 13 on. It has no
 * position, so it stays equal if other parts of the declaration are edited.
 *
 * @param change names the part, and says what it will do, such as "task 'drop' encodes input.id in
 *     its path"
 * @param remedy the line that keeps the behaviour of level 12, or what a sender has to change
 */
public record BehaviourChange(DeclarationKind kind, String id, String change, String remedy) {}
