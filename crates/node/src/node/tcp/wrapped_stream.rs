//! TCP connections with an optional wrapper, such as TLS.

use super::interruptions::{is_interrupted, retry_interrupted};
use super::name_lookups::resolve;
use crate::runtime::time::instant_now;
use std::fmt;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// A bidirectional byte stream, as returned by a [`Wrapper`].
pub trait Duplex: Read + Write + Send {}

impl<S: Read + Write + Send> Duplex for S {}

type Wrapped = io::Result<Box<dyn Duplex>>;

type Accept = dyn Fn(TcpStream) -> Wrapped + Send + Sync;

type Connect = dyn Fn(TcpStream, &str) -> Wrapped + Send + Sync;

/// Wraps each peer and client connection, for example in TLS. All servers and clients of a cluster must use
/// compatible wrappers.
///
/// Timeouts are set on the underlying [`TcpStream`]. The wrapping stream must propagate timeout errors and
/// remain usable after them. It should also propagate [`ErrorKind::Interrupted`]: if it retries by itself, each
/// signal restarts the timeout.
///
/// ```no_run
/// # mod raftglass { pub use raftglass_node::node; }
/// use raftglass::node::tcp::{Client, Wrapper};
/// # use std::io::{Read, Result, Write};
/// # use std::net::TcpStream;
/// # struct Tls;
/// # impl Tls {
/// #     fn server(stream: TcpStream) -> Result<TcpStream> { Ok(stream) }
/// #     fn client(stream: TcpStream, host: &str) -> Result<TcpStream> { Ok(stream) }
/// # }
/// use std::time::Duration;
///
/// let tls = Wrapper::new(
///     |stream| Ok(Box::new(Tls::server(stream)?)),
///     |stream, address| {
///         let (host, _port) = address.rsplit_once(':').unwrap_or((address, ""));
///         Ok(Box::new(Tls::client(stream, host)?))
///     },
/// );
/// let servers = ["s1.example:4000", "s2.example:4000", "s3.example:4000"].map(String::from);
/// let client = Client::new(servers, Duration::from_secs(10)).wrapped(tls);
/// ```
#[derive(Clone)]
pub struct Wrapper {
    accept: Arc<Accept>,
    connect: Arc<Connect>,
}

impl Wrapper {
    /// Creates a wrapper from two functions. `accept` wraps an incoming connection. `connect` wraps an
    /// outgoing connection, and also receives the server's address.
    pub fn new(
        accept: impl Fn(TcpStream) -> io::Result<Box<dyn Duplex>> + Send + Sync + 'static,
        connect: impl Fn(TcpStream, &str) -> io::Result<Box<dyn Duplex>> + Send + Sync + 'static,
    ) -> Wrapper {
        Wrapper { accept: Arc::new(accept), connect: Arc::new(connect) }
    }
}

// The functions only create streams, and a stream is discarded when a panic interrupts its use. Clients hold a
// `Wrapper`, and have always been unwind safe.
impl UnwindSafe for Wrapper {}
impl RefUnwindSafe for Wrapper {}

impl fmt::Debug for Wrapper {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Wrapper")
    }
}

/// The direction of an operation on a socket, which has a timeout for each.
#[derive(Clone, Copy)]
enum Direction {
    Read,
    Write,
}

/// A TCP connection, optionally wrapped by a `Wrapper`. Reads and writes continue after a signal, and keep their
/// timeout.
pub(super) struct Stream {
    tcp: TcpStream,
    /// The wrapping stream. The mutex is never locked: it only makes clients that hold a `Stream` `Sync`.
    wrapped: Option<Mutex<Box<dyn Duplex>>>,
    /// The argument of the last call of `set_read_timeout`.
    read_timeout: Option<Duration>,
}

impl Stream {
    /// Resolves `server` without a timeout, and connects as [`connect_to`](Stream::connect_to) does.
    pub(super) fn connect(server: &str, timeout: Duration, wrapper: Option<&Wrapper>) -> io::Result<Stream> {
        Stream::connect_to(server, resolve(server)?, timeout, wrapper)
    }

    /// Connects to `server`, trying each of its `addresses`, since `localhost` may resolve to `::1` first.
    /// `timeout` applies to each attempt and to later reads and writes.
    ///
    /// # Errors
    /// Returns the error of the last address tried, or of the wrapper.
    pub(super) fn connect_to(
        server: &str,
        addresses: Vec<SocketAddr>,
        timeout: Duration,
        wrapper: Option<&Wrapper>,
    ) -> io::Result<Stream> {
        let mut last_error = ErrorKind::NotFound.into();
        for address in addresses {
            match TcpStream::connect_timeout(&address, timeout) {
                Ok(tcp) => {
                    let wrap = wrapper.map(|wrapper| |tcp| (wrapper.connect)(tcp, server));
                    return Stream::new(tcp, timeout, wrap);
                }
                Err(error) => last_error = error,
            }
        }
        Err(last_error)
    }

    /// Sets up an incoming connection with the given read and write timeout.
    ///
    /// # Errors
    /// Returns any error from the socket or the wrapper.
    pub(super) fn accepted(
        tcp: TcpStream,
        timeout: Duration,
        wrapper: Option<&Wrapper>,
    ) -> io::Result<Stream> {
        Stream::new(tcp, timeout, wrapper.map(|wrapper| |tcp| (wrapper.accept)(tcp)))
    }

    fn new(
        tcp: TcpStream,
        timeout: Duration,
        wrap: Option<impl FnOnce(TcpStream) -> Wrapped>,
    ) -> io::Result<Stream> {
        tcp.set_nodelay(true)?;
        tcp.set_read_timeout(Some(timeout))?;
        tcp.set_write_timeout(Some(timeout))?;
        let wrapped = wrap.map(|wrap| wrap(tcp.try_clone()?)).transpose()?;
        Ok(Stream { tcp, wrapped: wrapped.map(Mutex::new), read_timeout: None })
    }

    fn duplex(&mut self) -> &mut dyn Duplex {
        match &mut self.wrapped {
            Some(wrapped) => &mut **wrapped.get_mut().unwrap_or_else(PoisonError::into_inner),
            None => &mut self.tcp,
        }
    }

    /// Sets the read timeout, to at least 1 ms. Repeating the same value costs no system call.
    ///
    /// # Errors
    /// Returns an error if the socket option cannot be set.
    pub(super) fn set_read_timeout(&mut self, timeout: Duration) -> io::Result<()> {
        if self.read_timeout != Some(timeout) {
            self.set_timeout(Direction::Read, timeout)?;
            self.read_timeout = Some(timeout);
        }
        Ok(())
    }

    fn set_timeout(&self, direction: Direction, timeout: Duration) -> io::Result<()> {
        // A socket does not accept a timeout of zero.
        let timeout = Some(timeout.max(Duration::from_millis(1)));
        match direction {
            Direction::Read => self.tcp.set_read_timeout(timeout),
            Direction::Write => self.tcp.set_write_timeout(timeout),
        }
    }

    /// Runs a blocking operation. If a signal interrupts it, repeats it for the rest of the socket's timeout.
    fn run<T>(
        &mut self,
        direction: Direction,
        mut operation: impl FnMut(&mut dyn Duplex) -> io::Result<T>,
    ) -> io::Result<T> {
        let started = instant_now();
        let result = operation(self.duplex());
        if !is_interrupted(&result) {
            return result;
        }
        let timeout = match direction {
            Direction::Read => self.tcp.read_timeout()?,
            Direction::Write => self.tcp.write_timeout()?,
        };
        // A wrapper may have removed the timeout.
        let Some(timeout) = timeout else { return result };
        let result = retry_interrupted(started, timeout, instant_now, |remaining| {
            self.set_timeout(direction, remaining)?;
            operation(self.duplex())
        });
        self.set_timeout(direction, timeout)?;
        result
    }

    /// Writes `line` and a newline, then flushes.
    ///
    /// # Errors
    /// Returns any I/O error.
    pub(super) fn write_line(&mut self, line: impl fmt::Display) -> io::Result<()> {
        self.write_all(format!("{line}\n").as_bytes())?;
        self.flush()
    }

    /// Returns whether an idle connection is unusable, because the other side has closed it or has sent
    /// unexpected data. A write to a closed connection would appear to succeed and be lost.
    pub(super) fn is_closed(&self) -> bool {
        let peeked = self.tcp.set_nonblocking(true).and_then(|()| self.tcp.peek(&mut [0]));
        let is_idle = peeked.is_err_and(|error| error.kind() == ErrorKind::WouldBlock);
        !is_idle || self.tcp.set_nonblocking(false).is_err()
    }
}

impl Read for Stream {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        self.run(Direction::Read, |stream| stream.read(bytes))
    }
}

impl Write for Stream {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.run(Direction::Write, |stream| stream.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.run(Direction::Write, |stream| stream.flush())
    }
}

impl fmt::Debug for Stream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.tcp.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::TcpListener;

    /// A wrapping stream whose operations are interrupted a number of times, and then succeed.
    struct Signalled(u64);

    impl Signalled {
        fn operate(&mut self) -> io::Result<usize> {
            let Some(left) = self.0.checked_sub(1) else { return Ok(1) };
            self.0 = left;
            Err(ErrorKind::Interrupted.into())
        }
    }

    impl Read for Signalled {
        fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
            self.operate()
        }
    }

    impl Write for Signalled {
        fn write(&mut self, _: &[u8]) -> io::Result<usize> {
            self.operate()
        }

        fn flush(&mut self) -> io::Result<()> {
            self.operate().map(drop)
        }
    }

    /// Returns the results of a read, a write and a flush, and checks that they leave the timeouts unchanged.
    fn results(signals: u64, timeout: Duration) -> [Result<(), ErrorKind>; 3] {
        let operations: [fn(&mut Stream) -> io::Result<()>; 3] =
            [|stream| stream.read_exact(&mut [0]), |stream| stream.write_all(b"x"), Stream::flush];
        operations.map(|operation| {
            let listener = TcpListener::bind("127.0.0.1:0").unwrap();
            let tcp = TcpStream::connect(listener.local_addr().unwrap()).unwrap();
            let wrap = |_| -> Wrapped { Ok(Box::new(Signalled(signals))) };
            let mut stream = Stream::new(tcp, timeout, Some(wrap)).unwrap();
            let timeouts = |tcp: &TcpStream| (tcp.read_timeout().unwrap(), tcp.write_timeout().unwrap());
            let before = timeouts(&stream.tcp);
            let result = operation(&mut stream);
            assert_eq!(timeouts(&stream.tcp), before);
            result.map_err(|error| error.kind())
        })
    }

    #[test]
    fn operations_continue_after_signals() {
        assert_eq!(results(3, Duration::from_secs(600)), [Ok(()); 3]);
    }

    #[test]
    fn operations_time_out_despite_signals() {
        assert_eq!(results(10_000_000, Duration::from_millis(20)), [Err(ErrorKind::TimedOut); 3]);
    }
}
