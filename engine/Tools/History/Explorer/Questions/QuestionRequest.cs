namespace Aurigraph.History.Explorer.Questions;

/// <summary>What a browser asks about a scenario.</summary>
/// <param name="Scenario">Name of a scenario in the catalog, or the path of one in the served folder.</param>
/// <param name="WhatIf">The changes, as <c>--what-if</c> takes them; null or empty for the scenario as it is.</param>
/// <param name="ServiceLevel">Conditions, as <c>--slo</c> takes them; null to use the study's level, or else the default.</param>
internal sealed record QuestionRequest(string Scenario, string? WhatIf = null, string? ServiceLevel = null);
