using System.Diagnostics;
using System.IO.Pipes;
using Aurigraph.Calibration.Clocks;
using Aurigraph.Testbed.Systems;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time of switching a core from one thread to another: two threads on one core pass a byte back and forth through pipes,
/// minus the cost of a thread passing it to itself.</summary>
internal sealed class ContextSwitchProbe : ICostProbe
{
    // Few exchanges, because on a busy core the other thread may have to wait after each of them. Short parts, because then
    // some of them run without interruption by a third thread.
    private const int Parts = 24;
    private const int Exchanges = 2;
    private const int TriesMax = 8;
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(20);

    private readonly Pipe _request = new();
    private readonly Pipe _response = new();
    private readonly Pipe _self = new();

    /// <inheritdoc/>
    public string Key => "contextSwitch";

    /// <inheritdoc/>
    public string Source =>
        "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; " +
        "caches stay warm, so a real switch costs more";

    /// <inheritdoc/>
    public double Substitute => 0.5;

    /// <inheritdoc/>
    public int Period => 3;

    /// <inheritdoc/>
    public double Sample()
    {
        List<double> tries = [];
        var spent = Stopwatch.StartNew();
        do
        {
            tries.Add(Try());
        }
        while (tries.Count < TriesMax && spent.Elapsed < Timeout);
        return Quantile.Median(tries);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _request.Dispose();
        _response.Dispose();
        _self.Dispose();
    }

    private double Try()
    {
        int core = SystemCalls.Current.CurrentCore;
        double[] alone = [];
        double[] ping = [];
        double[] pong = [];
        Exception? problem = null;
        var first = new Thread(() => Guard(() =>
        {
            SystemCalls.Current.BindToCore(core);
            alone = Timed(() => _self.Pass(_self));
            ping = Timed(() => _request.Pass(_response));
        }));
        var second = new Thread(() => Guard(() =>
        {
            SystemCalls.Current.BindToCore(core);
            pong = Timed(() => _response.Answer(_request));
        }));
        first.Start();
        second.Start();
        first.Join();
        second.Join();
        if (problem is not null)
            throw new InvalidOperationException("Two threads could not pass a byte to each other.", problem);
        // An exchange has two passes, each with one write, one read and one switch.
        double both = RepeatedTiming.SecondBest(ping.Zip(pong, (one, other) => one + other).ToArray());
        return Math.Max(0, (both - (2 * RepeatedTiming.SecondBest(alone))) / (2 * Exchanges));

        void Guard(Action body)
        {
            try
            {
                body();
            }
            catch (Exception e) when (e is IOException or ObjectDisposedException or InvalidOperationException)
            {
                problem = e;
                Dispose();
            }
        }
    }

    private static double[] Timed(Action exchange)
    {
        double[] parts = new double[Parts];
        for (int part = 0; part < Parts; part++)
        {
            long start = ThreadClock.Nanoseconds;
            for (int i = 0; i < Exchanges; i++)
                exchange();
            parts[part] = ThreadClock.Nanoseconds - start;
        }
        return parts;
    }

    private sealed class Pipe : IDisposable
    {
        private readonly AnonymousPipeServerStream _in = new(PipeDirection.Out);
        private readonly AnonymousPipeClientStream _out;

        public Pipe() => _out = new AnonymousPipeClientStream(PipeDirection.In, _in.ClientSafePipeHandle);

        /// <summary>Writes a byte to this pipe, then reads one from another.</summary>
        public void Pass(Pipe there)
        {
            _in.WriteByte(1);
            there.Read();
        }

        /// <summary>Reads a byte from another pipe, then writes one to this.</summary>
        public void Answer(Pipe there)
        {
            there.Read();
            _in.WriteByte(1);
        }

        public void Dispose()
        {
            _in.Dispose();
            _out.Dispose();
        }

        private void Read()
        {
            if (_out.ReadByte() < 0)
                throw new IOException("the other end closed the pipe");
        }
    }
}
