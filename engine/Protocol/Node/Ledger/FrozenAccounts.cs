using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>All accounts at one moment, in the order of <see cref="AccountSettings.Words"/>. One thread reads them once, to the end, while
/// another goes on applying transfers.</summary>
public sealed class FrozenAccounts
{
    /// <summary>The numbers in a part; the last part may have fewer.</summary>
    public const int PartWords = 8_192;

    private readonly FreezableWords _words;
    private readonly AccountSettings _settings;
    private long _read;
    private Int128 _total;

    internal FrozenAccounts(FreezableWords words, AccountSettings settings) => (_words, _settings) = (words, settings);

    /// <summary>Reads the next part.</summary>
    /// <param name="buffer">Room for <see cref="PartWords"/> numbers, or for a smaller multiple of 64.</param>
    /// <returns>The part, within the buffer; empty at the end.</returns>
    /// <exception cref="InvariantException">Transfers did not conserve money. Thrown in place of the last part.</exception>
    public ReadOnlySpan<long> Read(Span<long> buffer)
    {
        if (_read == _settings.Words)
            return [];
        Span<long> part = buffer[.._words.ReadFrozen(buffer[..Math.Min(buffer.Length, PartWords)])];
        Int128 total = _total;
        foreach (long balance in part[..(int)Math.Clamp(_settings.Count - _read, 0, part.Length)])
            total += balance;
        (_total, _read) = (total, _read + part.Length);
        if (_read == _settings.Words && _settings.ExpectedTotal is { } expected && total != expected)
            throw new InvariantException($"transfers did not conserve money: the balances of a checkpoint add up to {total}");
        return part;
    }
}
