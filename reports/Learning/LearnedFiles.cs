namespace Aurigraph.Reports.Learning;

/// <summary>Where the results of learning from a network are, as the user named them, and how to use them.</summary>
/// <param name="Costs">The cost table.</param>
/// <param name="Page">The page.</param>
/// <param name="Trace">The observed load; null if it is not written.</param>
/// <param name="NextCommand">A command that uses the cost table, quoted for a shell.</param>
public sealed record LearnedFiles(string Costs, string Page, ObservedLoad? Trace, string NextCommand);
