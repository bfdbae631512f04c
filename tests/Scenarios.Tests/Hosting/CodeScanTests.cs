using System.Diagnostics;
using System.Numerics;
using Aurigraph.Applications;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.Scenarios.Tests.Hosting;

public sealed class CodeScanTests
{
    [Fact]
    public void Uses_behind_lambdas_iterators_generics_and_fields_are_problems() => Assert.Equal(
        [
            "Hidden.Execute uses Guid.NewGuid", "Hidden.Execute uses Hidden.Dice",
            "Hidden.Hash, which Hidden.Execute reaches, uses HashCode.Combine",
            "Hidden.Ticks, which Hidden.Execute reaches, uses Stopwatch.GetTimestamp",
        ],
        Places(HostedApplication.Of(new Hidden()).Problems));

    [Fact]
    public void Uses_in_constructors_and_overrides_are_only_doubts()
    {
        var hosted = HostedApplication.Of(new Doubtful(new WallClock()));

        Assert.Empty(hosted.Problems);
        Assert.Equal(
            ["Doubtful's constructor uses Environment.TickCount64",
                "WallClock.Read, which Doubtful.Execute may reach, uses DateTime.UtcNow"],
            Places(hosted.Doubts));
    }

    [Fact]
    public void Seeded_random_numbers_and_code_that_is_not_reached_are_fine()
    {
        var hosted = HostedApplication.Of(new Harmless());

        Assert.Empty(hosted.Problems.Concat(hosted.Doubts));
    }

    [Fact]
    public void Methods_whose_results_have_changed_with_the_runtime_are_doubts()
    {
        var hosted = HostedApplication.Of(new Converting());

        Assert.Empty(hosted.Problems);
        Assert.Equal(["a conversion of BigInteger", "a conversion of Decimal", "Convert.FromBase64String", "Math.Round"],
            Places(hosted.Doubts).Select(place => place["Converting.Execute uses ".Length..]).Order(StringComparer.OrdinalIgnoreCase));
    }

    private static IEnumerable<string> Places(IEnumerable<string> texts) =>
        texts.Select(text => text[..text.IndexOf(',', text.IndexOf(" uses ", StringComparison.Ordinal))]).Order(StringComparer.Ordinal);

    private sealed class Hidden : Counters
    {
        private static readonly Random Dice = new(1);

        public override bool Execute(Transaction transaction, AccountValues values) =>
            Ticks().Any(tick => Hash(Guid.NewGuid()) > tick) && Dice.Next() > 0;

        private static int Hash<T>(T value) => HashCode.Combine(value);

        private static IEnumerable<long> Ticks()
        {
            yield return Stopwatch.GetTimestamp();
        }
    }

    private abstract class Clock
    {
        public abstract long Read();
    }

    private sealed class WallClock : Clock
    {
        public override long Read() => DateTime.UtcNow.Ticks;
    }

    private sealed class Doubtful(Clock clock) : Counters
    {
        private readonly long _start = Environment.TickCount64;

        public override bool Execute(Transaction transaction, AccountValues values) => clock.Read() > _start;
    }

    private sealed class Converting : Counters
    {
        public override bool Execute(Transaction transaction, AccountValues values) =>
            Convert.FromBase64String("QR==").Length > (decimal)Math.Round((double)new BigInteger(transaction.Signer), 2);
    }

    private sealed class Harmless : Counters
    {
        public static DateTime Now => DateTime.UtcNow;

        public override bool Execute(Transaction transaction, AccountValues values) =>
            new Random(transaction.Signer).Next() > (long)Math.Round(transaction.Signer / 3m, 2) + Math.Round(transaction.Signer / 3.0);
    }
}
