package dev.upg.language.tree;

import dev.upg.language.source.Span;

/** Any part of a program that has a place in its text. */
public sealed interface Node permits Expression, Statement, Declaration, SourceUnit, Name, TypeName, Block, Argument,
    Parameter, TemplatePart, MapEntry, Foreach.Batch, Statement.ScopeList {
  Span span();
}
