//! A connection. A program may put something around it that encrypts what is said.

use std::fmt;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{TcpStream, ToSocketAddrs as _};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// What a [`Wrapper`] makes of a connection.
pub trait Duplex: Read + Write + Send {}

impl<S: Read + Write + Send> Duplex for S {}

type Wrapped = io::Result<Box<dyn Duplex>>;

type Accept = dyn Fn(TcpStream) -> Wrapped + Send + Sync;

type Connect = dyn Fn(TcpStream, &str) -> Wrapped + Send + Sync;

/// Puts something around each connection between servers and with clients, such as TLS. All servers and clients of a cluster need the
/// same.
///
/// Timeouts are those of the [`TcpStream`]: what is around it has to hand its errors on, and to go on after them.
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
    /// What is put around a connection that a server has accepted, and around one that was made to a server of this address.
    pub fn new(
        accept: impl Fn(TcpStream) -> io::Result<Box<dyn Duplex>> + Send + Sync + 'static,
        connect: impl Fn(TcpStream, &str) -> io::Result<Box<dyn Duplex>> + Send + Sync + 'static,
    ) -> Wrapper {
        Wrapper { accept: Arc::new(accept), connect: Arc::new(connect) }
    }
}

impl fmt::Debug for Wrapper {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Wrapper")
    }
}

/// A connection, wrapped or not.
pub(super) struct Stream {
    tcp: TcpStream,
    /// Never locked: that only says that a client which holds it may be shared.
    wrapped: Option<Mutex<Box<dyn Duplex>>>,
}

impl Stream {
    /// Connects to any address of a name: `localhost` may be `::1` first. It waits this long, then and for each word.
    ///
    /// # Errors
    /// Why the last address does not answer.
    pub(super) fn connect(server: &str, patience: Duration, wrapper: Option<&Wrapper>) -> io::Result<Stream> {
        let mut why = ErrorKind::NotFound.into();
        for address in server.to_socket_addrs()? {
            match TcpStream::connect_timeout(&address, patience) {
                Ok(tcp) => {
                    let wrap = wrapper.map(|wrapper| |tcp| (wrapper.connect)(tcp, server));
                    return Stream::new(tcp, patience, wrap);
                }
                Err(error) => why = error,
            }
        }
        Err(why)
    }

    /// A connection that somebody else has made.
    ///
    /// # Errors
    /// Those of the connection and of the wrapper.
    pub(super) fn accepted(
        tcp: TcpStream,
        patience: Duration,
        wrapper: Option<&Wrapper>,
    ) -> io::Result<Stream> {
        Stream::new(tcp, patience, wrapper.map(|wrapper| |tcp| (wrapper.accept)(tcp)))
    }

    fn new(
        tcp: TcpStream,
        patience: Duration,
        wrap: Option<impl FnOnce(TcpStream) -> Wrapped>,
    ) -> io::Result<Stream> {
        tcp.set_nodelay(true)?;
        tcp.set_read_timeout(Some(patience))?;
        tcp.set_write_timeout(Some(patience))?;
        let wrapped = wrap.map(|wrap| wrap(tcp.try_clone()?)).transpose()?;
        Ok(Stream { tcp, wrapped: wrapped.map(Mutex::new) })
    }

    fn duplex(&mut self) -> &mut dyn Duplex {
        match &mut self.wrapped {
            Some(wrapped) => &mut **wrapped.get_mut().unwrap_or_else(PoisonError::into_inner),
            None => &mut self.tcp,
        }
    }

    /// How long to wait for what is said next.
    ///
    /// # Errors
    /// Those of the connection.
    pub(super) fn wait_for(&self, patience: Duration) -> io::Result<()> {
        // None at all would be for ever.
        self.tcp.set_read_timeout(Some(patience.max(Duration::from_millis(1))))
    }

    /// Says a line.
    ///
    /// # Errors
    /// Those of the connection.
    pub(super) fn say(&mut self, line: impl fmt::Display) -> io::Result<()> {
        self.write_all(format!("{line}\n").as_bytes())?;
        self.flush()
    }

    /// Whether a connection is of no more use on which the other side has nothing to say now. When that has ended, what is written next
    /// is taken all the same, and lost.
    pub(super) fn is_closed(&self) -> bool {
        let said = self.tcp.set_nonblocking(true).and_then(|()| self.tcp.peek(&mut [0]));
        let is_silent = said.is_err_and(|error| error.kind() == ErrorKind::WouldBlock);
        !is_silent || self.tcp.set_nonblocking(false).is_err()
    }
}

impl Read for Stream {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        self.duplex().read(bytes)
    }
}

impl Write for Stream {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.duplex().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.duplex().flush()
    }
}

impl fmt::Debug for Stream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.tcp.fmt(f)
    }
}
