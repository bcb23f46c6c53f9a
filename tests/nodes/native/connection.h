// Blocking TCP connections on 127.0.0.1, for the test server in this folder.
#ifndef NATIVE_CONNECTION_H
#define NATIVE_CONNECTION_H

#include <functional>
#include <optional>
#include <string>

// Owns the socket `open` (-1: none). After an error, calls give false/nullopt.
class Connection
{
  public:
    explicit Connection(int open = -1) : stream(open)
    {
    }
    Connection(const Connection &) = delete;
    Connection &operator=(const Connection &) = delete;
    ~Connection();

    bool write(const std::string &text); // sends all of it; false on an error
    std::optional<std::string> read(size_t size); // waits for `size` bytes
    std::optional<std::string> read_line();       // includes the line break

    // Connects if needed, sends a line, and returns the reply line or nullopt.
    std::optional<std::string> call(int port, const std::string &request);

  private:
    int stream;         // the socket's descriptor; -1: closed
    std::string unread; // bytes received, but not yet returned by a read

    void connect(int port); // leaves `stream` at -1 if it fails
    bool receive();         // adds to `unread`; false at the end or on an error
    void close();           // closes the socket, and drops `unread`
};

// Listens on the port, and calls `answer` in a new thread for each connection.
[[noreturn]] void serve(int port,
                        const std::function<void(Connection &)> &answer);

#endif
