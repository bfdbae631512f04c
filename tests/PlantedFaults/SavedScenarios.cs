using System.Text.RegularExpressions;
using Aurigraph.PlantedFaults.Tests.Mutants;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>Keeps for each fault a scenario with which <c>fuzz</c> has found it. Unlike a seed, it stays the same when the draws
/// change.</summary>
internal static partial class SavedScenarios
{
    /// <summary>Returns the text of the scenario; null if none is saved.</summary>
    public static string? Of(Mutant mutant) => File.Exists(PathOf(mutant)) ? File.ReadAllText(PathOf(mutant)) : null;

    public static void Save(Mutant mutant, string scenario) => File.WriteAllText(PathOf(mutant), scenario);

    private static string PathOf(Mutant mutant) =>
        RepositoryFolder.PathOf($"tests/PlantedFaults/Scenarios/{NoLetters().Replace(mutant.Name, "-").ToLowerInvariant()}.yaml");

    [GeneratedRegex("[^A-Za-z]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex NoLetters();
}
