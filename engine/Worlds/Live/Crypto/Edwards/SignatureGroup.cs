using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using HashAlgorithm = NSec.Cryptography.HashAlgorithm;
using IncrementalHash = NSec.Cryptography.IncrementalHash;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>Verifies Ed25519 signatures, many at a time. It only verifies, so it handles no secrets, and its time may depend on its input.
/// It keeps nothing about a key, so its speed does not depend on how many keys there are. Not thread-safe.</summary>
/// <remarks>
/// <para><b>The rule.</b> A signature (R, s) of a key A is valid if s is below L, if R and A are canonical encodings of points that do not
/// have small order, and if 8 (R + h A - s B) is the neutral point. Here h is the SHA-512 hash of R, A and the message. With the factor 8,
/// a verdict does not depend on the group (Chalkias, Garillot and Nikolaenko, "Taming the many EdDSAs", 2020).</para>
/// <para><b>The method.</b> Each equation is multiplied by a random number of 128 bits, and one sum checks them all. The chance that a
/// wrong equation passes is at most 2^-127. If the sum fails, or there are no more equations than lanes, each is checked by itself.</para>
/// </remarks>
[SkipLocalsInit]
internal sealed class SignatureGroup
{
    /// <summary>The size of a public key in bytes.</summary>
    public const int KeySize = FieldElement.Size;

    /// <summary>The size of a signature in bytes.</summary>
    public const int SignatureSize = FieldElement.Size + Scalar.Size;

    private static readonly Multiples OfNegatedBase = MultiplesOfNegatedBase();

    private readonly Multiples _ofKeys = new();
    private readonly byte[] _keys, _commitments;
    private readonly Scalar[] _hashes, _responses;
    private readonly Int128[] _weights;
    private readonly bool[] _isValid;
    private readonly BucketSum _sum;

    // The keys A, then the commitments R, then the base point.
    private readonly PointTable _points;

    /// <summary>Makes room for a number of signatures, at about 500 bytes for each.</summary>
    /// <param name="capacity">At least 1.</param>
    public SignatureGroup(int capacity)
    {
        Capacity = (capacity + Lanes.Count - 1) / Lanes.Count * Lanes.Count;
        (_keys, _commitments) = (new byte[Capacity * KeySize], new byte[Capacity * KeySize]);
        (_hashes, _responses) = (new Scalar[Capacity], new Scalar[Capacity]);
        (_weights, _isValid) = (new Int128[Capacity], new bool[Capacity]);
        _sum = new BucketSum((2 * Capacity) + 1);
        _points = new PointTable(BaseNumber + Lanes.Count);
        StoreBasePoint(_points, BaseNumber);
    }

    /// <summary>The most signatures that <see cref="Verify"/> takes at once.</summary>
    public int Capacity { get; }

    /// <summary>The number of signatures that were added since the last <see cref="Verify"/>.</summary>
    public int Count { get; private set; }

    /// <summary>How many sums have failed so far. Valid signatures never make one fail.</summary>
    public long FailedSums { get; private set; }

    /// <summary>Whether the last <see cref="Verify"/> found a signature that was well formed but invalid.</summary>
    public bool HadWrongEquation { get; private set; }

    private int BaseNumber => 2 * Capacity;

    /// <summary>Adds a signature to a group that is not full. A signature of another size is invalid.</summary>
    /// <param name="key">The public key, of <see cref="KeySize"/> bytes.</param>
    /// <param name="message">What was signed.</param>
    /// <param name="signature">The signature.</param>
    /// <exception cref="ArgumentException">The key has another size.</exception>
    public void Add(ReadOnlySpan<byte> key, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(key.Length, KeySize, nameof(key));
        int i = Count++;
        _isValid[i] = signature.Length == SignatureSize && Scalar.TryRead(signature[KeySize..], out _responses[i])
            && PointDecoder.IsAllowed(signature[..KeySize]) && PointDecoder.IsAllowed(key);
        if (!_isValid[i])
            return;
        key.CopyTo(_keys.AsSpan(i * KeySize, KeySize));
        signature[..KeySize].CopyTo(_commitments.AsSpan(i * KeySize));
        _hashes[i] = HashOf(signature[..KeySize], key, message);
    }

    /// <summary>Verifies the signatures, and empties the group.</summary>
    /// <param name="triesSum">Whether to try one sum first, which pays if all signatures are valid.</param>
    /// <returns>Whether each is valid, in their order. The next <see cref="Add"/> overwrites that.</returns>
    public ReadOnlySpan<bool> Verify(bool triesSum)
    {
        // The lanes after the last signature compute with leftovers, and nothing reads their results.
        _isValid.AsSpan(Count).Clear();
        for (int first = 0; first < Count; first += Lanes.Count)
            Decode(first);
        int candidates = _isValid.AsSpan().Count(true);
        if (candidates == 1)
        {
            CheckAlone(_isValid.AsSpan().IndexOf(true));
        }
        else if (!(triesSum && candidates > Lanes.Count && HoldsInSum()))
        {
            for (int first = 0; first < Count; first += Lanes.Count)
                CheckEach(first);
        }
        ReadOnlySpan<bool> verdicts = _isValid.AsSpan(0, Count);
        (Count, HadWrongEquation) = (0, verdicts.Count(true) < candidates);
        return verdicts;
    }

    private static void StoreBasePoint(PointTable points, int number)
    {
        Span<byte> encodings = stackalloc byte[Lanes.Count * KeySize];
        for (int lane = 0; lane < Lanes.Count; lane++)
            Curve.BasePoint.CopyTo(encodings[(lane * KeySize)..]);
        PointDecoder.Decode(encodings, encodings, points, (number, number));
    }

    private static Multiples MultiplesOfNegatedBase()
    {
        PointTable table = new(Lanes.Count);
        StoreBasePoint(table, 0);
        Point negated = table.PointsFrom(0, step: 0);
        negated.Negate();
        Multiples multiples = new();
        multiples.Fill(negated);
        return multiples;
    }

    private static Scalar HashOf(ReadOnlySpan<byte> commitment, ReadOnlySpan<byte> key, ReadOnlySpan<byte> message)
    {
        Span<byte> hash = stackalloc byte[SHA512.HashSizeInBytes];
        IncrementalHash.Initialize(HashAlgorithm.Sha512, out IncrementalHash state);
        IncrementalHash.Update(ref state, commitment);
        IncrementalHash.Update(ref state, key);
        IncrementalHash.Update(ref state, message);
        IncrementalHash.Finalize(ref state, hash);
        return Scalar.OfHash(hash);
    }

    private bool IsAnyValid(int first) => _isValid.AsSpan(first, Lanes.Count).Contains(true);

    private void KeepOnly(int first, Vector<ulong> mask)
    {
        for (int lane = 0; lane < Lanes.Count; lane++)
            _isValid[first + lane] &= mask[lane] != 0;
    }

    private void Decode(int first)
    {
        if (!IsAnyValid(first))
            return;
        int at = first * KeySize;
        KeepOnly(first, PointDecoder.Decode(_keys.AsSpan(at), _commitments.AsSpan(at), _points, (first, Capacity + first)));
    }

    /// <summary>Whether 8 (Σ z R + Σ z h A - (Σ z s) B) is neutral. The highest bit of each random z is its sign.</summary>
    private bool HoldsInSum()
    {
        RandomNumberGenerator.Fill(MemoryMarshal.AsBytes(_weights.AsSpan(0, Count)));
        Scalar responses = default;
        for (int i = 0; i < Count; i++)
        {
            if (!_isValid[i])
                continue;
            bool isNegative = Int128.IsNegative(_weights[i]);
            Scalar weight = new((UInt128)(_weights[i] & Int128.MaxValue));
            _sum.AddShort(PointTable.PickOf(Capacity + i, isNegative), weight);
            _sum.Add(PointTable.PickOf(i, isNegative), weight * _hashes[i]);
            responses += weight * (isNegative ? -_responses[i] : _responses[i]);
        }
        _sum.Add(PointTable.PickOf(BaseNumber, isNegative: true), responses);
        bool holds = _sum.Take(_points).HasSmallOrder()[0] != 0;
        FailedSums += holds ? 0 : 1;
        return holds;
    }

    /// <summary>Checks the equations of consecutive signatures, each in a lane of its own.</summary>
    private void CheckEach(int first)
    {
        if (!IsAnyValid(first))
            return;
        Point sum = Products(first, sharesLanes: false);
        sum.Add(_points.PointsFrom(Capacity + first, step: 1));
        KeepOnly(first, sum.HasSmallOrder());
    }

    /// <summary>Checks one equation, whose digits all lanes share.</summary>
    private void CheckAlone(int number)
    {
        Point sum = Products(number, sharesLanes: true).JoinLanes(Multiples.Width);
        sum.Add(_points.PointsFrom(Capacity + number, step: 0));
        _isValid[number] = sum.HasSmallOrder()[0] != 0;
    }

    /// <summary>Computes h A - s B, from the highest digits down. Both products share their doublings.</summary>
    /// <param name="first">The signature of the first lane.</param>
    /// <param name="sharesLanes">Whether the other lanes take the next digits of that signature, and not the next signatures.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Point Products(int first, bool sharesLanes)
    {
        ref Point sum = ref Lanes.Aligned(stackalloc Point[2]);
        ref Point ofKey = ref Lanes.Aligned(stackalloc Point[2]);
        ref Point ofBase = ref Lanes.Aligned(stackalloc Point[2]);
        _ofKeys.Fill(_points.PointsFrom(first, step: sharesLanes ? 0 : 1));
        sum = Point.Neutral;
        int placesAtOnce = sharesLanes ? Lanes.Count : 1;
        for (int round = (Scalar.DigitsOf(Scalar.Bits, Multiples.Width) - 1) / placesAtOnce; round >= 0; round--)
        {
            for (int lane = 0; lane < Lanes.Count; lane++)
            {
                (int number, int place) = sharesLanes ? (first, (round * Lanes.Count) + lane) : (first + lane, round);
                _ofKeys.Pick(lane, _hashes[number], place, ref ofKey);
                OfNegatedBase.Pick(lane, _responses[number], place, ref ofBase);
            }
            sum.Add(ofKey);
            sum.Add(ofBase);
            if (round > 0)
                sum.Double(Multiples.Width * placesAtOnce);
        }
        return sum;
    }
}
