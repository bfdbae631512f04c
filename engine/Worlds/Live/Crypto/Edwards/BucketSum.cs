using System.Runtime.CompilerServices;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>Sums multiples of many points by Pippenger's method, which needs about one addition for each digit of a factor.</summary>
/// <remarks>Each lane takes another place of the digits. It sorts the points into buckets by the size of their digit there, and adds them
/// to a running sum, from the largest digit down. After each bucket, it notes the running sum. A point with the digit k is in k of these
/// notes, so their total is the wanted sum for that place. All lanes add the same number of points, so none of them waits.</remarks>
/// <param name="capacity">The most terms of a sum.</param>
[SkipLocalsInit]
internal sealed class BucketSum(int capacity)
{
    /// <summary>A short factor is below 2 to the power of this.</summary>
    public const int ShortBits = 127;

    private const int WidthMin = 3;
    private const int WidthMax = 8;

    // The multiplications of the two kinds of addition.
    private const int AddendCost = 7, PointCost = 9;

    private readonly Term[] _terms = new Term[capacity];
    private readonly int[] _digits = new int[capacity];

    // By step and lane: the point to add. One more step than there are terms, because points are picked a step ahead.
    private readonly int[] _picks = new int[(capacity + 1) * Lanes.Count];

    // By lane and size of the digit: the number of steps after which that bucket is complete.
    private readonly int[] _ends = new int[Lanes.Count * (BucketsOf(WidthMax) + 1)];

    private Point[] _notes = [];

    // The long terms fill the array from its start, and the short ones from its end.
    private int _longCount, _shortCount;

    /// <summary>Adds a term with any factor.</summary>
    /// <param name="pick">The point, or its negative. See <see cref="PointTable.PickOf"/>.</param>
    /// <param name="factor">Its factor.</param>
    public void Add(int pick, in Scalar factor) => _terms[_longCount++] = new Term(pick, factor);

    /// <summary>Adds a term whose factor has at most <see cref="ShortBits"/> bits, which costs half as much.</summary>
    public void AddShort(int pick, in Scalar factor) => _terms[^++_shortCount] = new Term(pick, factor);

    /// <summary>Returns the sum in the first lane, and forgets the terms.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Point Take(PointTable points)
    {
        Array.Copy(_terms, _terms.Length - _shortCount, _terms, _longCount, _shortCount);
        int width = CheapestWidth();
        if (_notes.Length < BucketsOf(width))
            _notes = new Point[BucketsOf(width)];

        ref Point sums = ref Lanes.Aligned(stackalloc Point[2]);
        sums = Point.Neutral;
        for (int round = RoundsOf(Scalar.Bits, width) - 1; round >= 0; round--)
        {
            int count = _longCount + (round < RoundsOf(ShortBits, width) ? _shortCount : 0);
            for (int lane = 0; lane < Lanes.Count; lane++)
                Sort(lane, count, place: (round * Lanes.Count) + lane, width);
            NoteRunningSums(points, BucketsOf(width));
            foreach (ref Point note in _notes.AsSpan(0, BucketsOf(width)))
                sums.Add(note);
            if (round > 0)
                sums.Double(width * Lanes.Count);
        }
        (_longCount, _shortCount) = (0, 0);
        return sums.JoinLanes(width);
    }

    private static int BucketsOf(int width) => 1 << (width - 1);

    /// <summary>How often the lanes must take new places to cover all digits of a factor.</summary>
    private static int RoundsOf(int bits, int width) => (Scalar.DigitsOf(bits, width) + Lanes.Count - 1) / Lanes.Count;

    /// <summary>Wider digits are fewer, but need more buckets.</summary>
    private int CheapestWidth()
    {
        int CostOf(int width) => (RoundsOf(Scalar.Bits, width) * ((_longCount * AddendCost) + (BucketsOf(width) * PointCost)))
            + (RoundsOf(ShortBits, width) * _shortCount * AddendCost);
        int best = WidthMin;
        for (int width = WidthMin + 1; width <= WidthMax; width++)
            best = CostOf(width) < CostOf(best) ? width : best;
        return best;
    }

    private Span<int> EndsOf(int lane) => _ends.AsSpan(lane * (BucketsOf(WidthMax) + 1), BucketsOf(WidthMax) + 1);

    /// <summary>Orders the points of a lane by falling size of their digits, by counting.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Sort(int lane, int count, int place, int width)
    {
        ReadOnlySpan<Term> terms = _terms.AsSpan(0, count);
        Span<int> digits = _digits.AsSpan(0, count), steps = EndsOf(lane);
        steps.Clear();
        for (int i = 0; i < terms.Length; i++)
        {
            digits[i] = terms[i].Factor.Digit(place, width);
            steps[SizeOf(digits[i])]++;
        }
        for (int size = BucketsOf(width), start = 0; size >= 0; size--)
            (steps[size], start) = (start, start + steps[size]);
        // Each bucket's start moves on with its points, and so becomes its end.
        for (int i = 0; i < terms.Length; i++)
            _picks[(steps[SizeOf(digits[i])]++ * Lanes.Count) + lane] = terms[i].Pick ^ (digits[i] >>> 31);
    }

    /// <summary>The absolute value, without a branch that the processor would mispredict every second time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int SizeOf(int digit) => (digit ^ (digit >> 31)) - (digit >> 31);

    /// <summary>Adds the sorted points. What a lane adds after its last bucket is never noted.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void NoteRunningSums(PointTable points, int buckets)
    {
        Span<int> open = stackalloc int[Lanes.Count];
        open.Fill(buckets);
        ref Point running = ref Lanes.Aligned(stackalloc Point[2]);
        ref Addend addend = ref Lanes.Aligned(stackalloc Addend[2]);
        ref PointTable.Picked picked = ref Lanes.Aligned(stackalloc PointTable.Picked[2]);
        running = Point.Neutral;
        Pick(points, step: 0, ref picked);
        for (int step = 0; NoteCompleteBuckets(running, step, open); step++)
        {
            picked.Unpack(out addend);
            // Lanes are written one at a time. Reading them as a vector right afterwards would stall the processor.
            Pick(points, step + 1, ref picked);
            running.Add(addend);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Pick(PointTable points, int step, ref PointTable.Picked into)
    {
        for (int lane = 0; lane < Lanes.Count; lane++)
            points.Pick(_picks[(step * Lanes.Count) + lane], lane, ref into);
    }

    /// <summary>Notes the running sum for each bucket that ends after so many steps. Returns whether any bucket is still open.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool NoteCompleteBuckets(in Point running, int steps, Span<int> open)
    {
        bool isAnyOpen = false;
        for (int lane = 0; lane < Lanes.Count; lane++)
        {
            for (Span<int> ends = EndsOf(lane); open[lane] > 0 && ends[open[lane]] == steps; open[lane]--)
                _notes[open[lane] - 1].Take(lane, running, lane);
            isAnyOpen |= open[lane] > 0;
        }
        return isAnyOpen;
    }

    private readonly struct Term(int pick, in Scalar factor)
    {
        public readonly Scalar Factor = factor;
        public readonly int Pick = pick;
    }
}
