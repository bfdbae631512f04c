using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Exercises;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Tests.World;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.Exercises;

public sealed class StoreExercisesTests : IDisposable
{
    // It only provides the actors.
    private readonly SimulatedWorld _world = new(Given.Experiment("""
        duration: 2s
        warmup: 0s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        workload: { accounts: { count: 100 }, stages: [ { rate: 100/s, for: rest } ] }
        simulation: { detail: full }
        """), new Trace());

    public static TheoryData<string> Names => [.. StoreExercises.All.Select(exercise => exercise.Name)];

    public void Dispose() => _world.Dispose();

    [Theory]
    [MemberData(nameof(Names))]
    public void The_stores_pass_an_exercise_with_any_seed(string name) => Assert.Empty(Violations(name, _ => { }));

    [Theory]
    [InlineData("log", "log")]
    [InlineData("archive", "archive")]
    [InlineData("state", "state")]
    public void A_store_that_loses_a_file_fails_its_exercise(string name, string store)
    {
        string[] violations = Violations(name, bench => bench.BeforeCall = (call, path) =>
        {
            if (call != FileCall.Create || !path.EndsWith("identity.new", StringComparison.Ordinal))
                return;
            if (bench.Data.Find(store) is MemoryFolder folder && folder.Entries.Keys.FirstOrDefault(IsData) is { } file)
                folder.Remove(file);
        });

        Assert.NotEmpty(violations);
        Assert.All(violations, violation => Assert.StartsWith($"{StoreExercises.Property}: ", violation, StringComparison.Ordinal));
    }

    [Fact]
    public void The_exercises_leave_the_random_numbers_of_the_run_alone()
    {
        var draws = new SeededGenerator(1);

        Assert.Null(StoreExercises.Run(draws, _world.Full!.Actors));
        Assert.Equal(new SeededGenerator(1).NextUInt64(), draws.NextUInt64());
    }

    private static bool IsData(string name) => SegmentFile.IsSegment(name) || name.StartsWith("accounts-", StringComparison.Ordinal);

    private string[] Violations(string name, Action<StoreBench> prepare)
    {
        void Exercise(StoreBench bench, SeededGenerator draws)
        {
            prepare(bench);
            StoreExercises.All.Single(exercise => exercise.Name == name).Run(bench, draws);
        }

        IEnumerable<SeededGenerator> seeds = Enumerable.Range(1, 60).Select(seed => new SeededGenerator((ulong)seed));
        return [.. seeds.Select(draws => StoreExercises.Run(name, Exercise, draws, _world.Full!.Actors)).OfType<string>()];
    }
}
