using System.Diagnostics;
using Aurigraph.Live.Crypto.Edwards;

namespace Aurigraph.Live.Tests.Crypto.Edwards;

public sealed class Ed25519VerifierTests
{
    /// <summary>The argument with which this assembly runs <see cref="JudgeEdgeCases"/>.</summary>
    internal const string Command = "signatures";

    [Fact]
    public void Verdicts_on_valid_and_changed_signatures_are_those_of_libsodium() => Compare(seed: 1, signatures: 5_000);

    [Fact]
    [Trait("Category", "slow")]
    public void Verdicts_on_a_million_signatures_are_those_of_libsodium() => Compare(seed: 2, signatures: 1_000_000);

    [Fact]
    public void Shortcuts_are_left_out_while_forgeries_are_frequent()
    {
        SignedMessage valid = DrawnSignatures.Valid(new Random(1), 1)[0], forged = valid with { Message = new byte[1] };
        Ed25519Verifier verifier = new();
        bool[] verdicts = new bool[2];
        void Repeat(int times, SignedMessage second)
        {
            for (int i = 0; i < times; i++)
                verifier.Verify([valid, second], verdicts);
        }

        Repeat(20, valid with { Signature = Enumerable.Repeat(byte.MaxValue, 64).ToArray() });
        Repeat(1, forged);
        Assert.True(verifier.TriesShortcuts);
        Repeat(9, forged);
        Assert.False(verifier.TriesShortcuts);
        Assert.Equal([true, false], verdicts);
        Repeat(20, valid);
        Assert.True(verifier.TriesShortcuts);
        Assert.Equal([true, true], verdicts);
    }

    [Fact]
    public void A_failure_leaves_no_verdict_behind_for_a_later_forgery()
    {
        SignedMessage valid = DrawnSignatures.Valid(new Random(1), 1)[0], forged = valid with { Message = new byte[1] };
        Ed25519Verifier verifier = new();
        bool[] verdicts = new bool[2];

        Assert.ThrowsAny<ArgumentException>(() => verifier.Verify([valid, valid with { Key = new byte[1] }], verdicts));
        verifier.Verify([forged, forged], verdicts);

        Assert.Equal([false, false], verdicts);
    }

    [Theory]
    [InlineData("DOTNET_EnableAVX2")]
    [InlineData("DOTNET_EnableHWIntrinsic")]
    public async Task A_processor_with_narrow_or_no_vectors_gives_the_same_verdicts(string feature)
    {
        string assembly = typeof(Ed25519VerifierTests).Assembly.Location;
        using Process judge = Process.Start(new ProcessStartInfo("dotnet", ["exec", assembly, Command])
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
            Environment = { [feature] = "0" },
        })!;
        try
        {
            string said = await judge.StandardOutput.ReadToEndAsync().WaitAsync(Stuck.After);
            Assert.Equal("2 lanes, misjudged: []", said.Trim());
        }
        finally
        {
            judge.Kill();
        }
    }

    internal static void JudgeEdgeCases()
    {
        IEnumerable<string> misjudged = EdgeSignatures.Misjudged(EdgeSignatures.All, 1)
            .Concat(EdgeSignatures.Misjudged(EdgeSignatures.All.Where((_, i) => i % 8 == 1), 3));
        Console.WriteLine($"{Lanes.Count} lanes, misjudged: [{string.Join("; ", misjudged)}]");
    }

    private static void Compare(int seed, int signatures)
    {
        Random random = new(seed);
        Ed25519Verifier verifier = new();
        (int valid, int invalid) = (0, 0);
        while (valid + invalid < signatures)
        {
            // Sizes up to two groups and a half. Most groups are valid, so that the shortcuts are tried too.
            int size = (int)Math.Pow(2_560, random.NextDouble());
            double changed = random.GetItems([0, 0, 0, 0, 0, 0, 0, 0.002, 0.5, 1], 1)[0];
            SignedMessage[] messages = [.. DrawnSignatures.Valid(random, size)
                .Select(signed => random.NextDouble() < changed ? DrawnSignatures.Changed(random, signed) : signed)];
            bool[] verdicts = new bool[size];

            verifier.Verify(messages, verdicts);

            Assert.Equal(messages.Select(DrawnSignatures.LibsodiumAccepts), verdicts);
            (valid, invalid) = (valid + verdicts.Count(isValid => isValid), invalid + verdicts.Count(isValid => !isValid));
        }
        Assert.True(Math.Min(valid, invalid) > signatures / 100, $"{valid} were valid, and {invalid} were not.");
    }
}
