using System.Diagnostics.CodeAnalysis;
using Akka.Actor;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Tests the stores alone, with drawn requests on empty disks. The nodes of a short run use only a part of the stores' contracts,
/// and seldom meet their bounds. An exercise knows exactly what is due after each request.</summary>
internal static class StoreExercises
{
    /// <summary>The name of the property, for violations.</summary>
    public const string Property = "stores";

    private const int ShownSteps = 12;

    /// <summary>The exercises by their names, and how many of each a run gets.</summary>
    public static IReadOnlyList<(string Name, int Count, Action<StoreBench, SeededGenerator> Run)> All { get; } =
    [
        ("log", 1, (bench, draws) => new LogExercise(bench, draws).Run()),
        ("archive", 1, (bench, draws) => new ArchiveExercise(bench, draws).Run()),
        ("state", 2, (bench, draws) => new StateExercise(bench, draws).Run()),
        ("settings", 2, (bench, draws) => new SettingsExercise(bench, draws).Run()),
        ("folder", 1, (bench, draws) => new FolderExercise(bench, draws).Run()),
    ];

    /// <summary>Runs all exercises. Returns the first violation, if any.</summary>
    /// <param name="draws">Is not advanced: each exercise derives its own numbers from it.</param>
    /// <param name="actors">The provider of all actors.</param>
    public static string? Run(SeededGenerator draws, IActorRefProvider actors) => All
        .SelectMany(one => Enumerable.Range(0, one.Count).Select(number => Run(one.Name, one.Run, draws.Derive(one.Name, number), actors)))
        .FirstOrDefault(violation => violation is not null);

    /// <summary>Runs one exercise. Returns the violation, if any.</summary>
    [SuppressMessage("Design", "CA1031", Justification = "Whatever the stores throw is a violation, which is reported with its steps.")]
    public static string? Run(string name, Action<StoreBench, SeededGenerator> exercise, SeededGenerator draws, IActorRefProvider actors)
    {
        var bench = new StoreBench(draws, actors);
        try
        {
            exercise(bench, draws);
            return null;
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            string what = thrown is BrokenContractException ? thrown.Message
                : $"the stores throw {thrown.GetType().Name}: {thrown.Message}";
            string steps = string.Join(", ", bench.Steps.TakeLast(ShownSteps));
            return $"{Property}: {what.TrimEnd('.')}. This is an exercise of the {name} on an empty disk. Its last steps were {steps}";
        }
    }
}
