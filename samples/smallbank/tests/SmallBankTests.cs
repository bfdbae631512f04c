using Aurigraph.Sim.Testing;
using Xunit;

namespace Bank.Tests;

public class SmallBankTests
{
    [Fact]
    public void The_books_stay_right_when_the_leader_crashes() => new Scenario("../smallbank.yaml")
        .With("simulation.detail=full", "warmup=2s", "faults=[ { at: 3s, crash: leader } ]")
        .Run(new SmallBank())
        .AssertSafe()
        .AssertHolds("lost == 0", "committedTps > 300/s")
        .AssertEvent("leads in term", from: "3s");
}
